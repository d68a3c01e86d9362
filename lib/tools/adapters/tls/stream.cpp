// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/tls/stream.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/tools/adapters/tls/openssl_error.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <sys/socket.h>
#include <sys/time.h>

#include <algorithm>
#include <utility>

namespace mmm::tls {

namespace {

constexpr std::size_t record_size = 16384;
/// The socket is asked for many records at a time: each call to the kernel costs about as much as
/// the encryption of a record.
constexpr std::size_t buffer_size = 16 * (record_size + SSL3_RT_MAX_ENCRYPTED_OVERHEAD);
constexpr std::chrono::milliseconds closing_limit{1000};
constexpr std::chrono::seconds question_interval{5};

/// In place of a check by authorities: the one certificate that is expected, and no other.
int is_expected(X509_STORE_CTX* store, void* fingerprint)
{
    const auto* expected = static_cast<const std::string*>(fingerprint);
    const bool same =
        !expected->empty() && fingerprint_of(X509_STORE_CTX_get0_cert(store)) == *expected;
    X509_STORE_CTX_set_error(store, same ? X509_V_OK : X509_V_ERR_CERT_UNTRUSTED);
    return same ? 1 : 0;
}

/// The calls return each second, to see whether they shall go on.
void wake_every_second(int socket)
{
    const timeval second{.tv_sec = 1, .tv_usec = 0};
    ::setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &second, sizeof second);
    ::setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &second, sizeof second);
}

/// Connects them by a buffer for what is sent.
bool attach(SSL* ssl, int socket)
{
    auto* from = BIO_new_socket(socket, BIO_NOCLOSE);
    auto* to = BIO_new_socket(socket, BIO_NOCLOSE);
    auto* buffer = BIO_new(BIO_f_buffer());
    const bool made = from != nullptr && to != nullptr && buffer != nullptr &&
                      BIO_set_write_buffer_size(buffer, long{buffer_size}) == 1;
    if (!made) {
        BIO_free(from);
        BIO_free(to);
        BIO_free(buffer);
        return false;
    }
    SSL_set0_rbio(ssl, from);
    SSL_set0_wbio(ssl, BIO_push(buffer, to));
    return true;
}

} // namespace

struct Stream::Parts {
    Fd socket;
    Patience patience;
    std::string peer_fingerprint;
    std::shared_ptr<SSL_CTX> context;
    std::shared_ptr<SSL> ssl;
};

Stream::Stream(std::shared_ptr<Parts> parts)
    : parts_(std::move(parts))
{
}

Result<Stream> Stream::open(
    Fd socket,
    Side side,
    const Identity& own,
    const std::string& peer_fingerprint,
    Patience patience,
    Deadline deadline)
{
    auto parts = std::make_shared<Parts>();
    parts->socket = std::move(socket);
    parts->patience = std::move(patience);
    parts->peer_fingerprint = peer_fingerprint;
    parts->context.reset(SSL_CTX_new(TLS_method()), SSL_CTX_free);
    auto* context = parts->context.get();
    if (context == nullptr || SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) != 1 ||
        SSL_CTX_use_certificate(context, own.certificate()) != 1 ||
        SSL_CTX_use_PrivateKey(context, own.key()) != 1) {
        return openssl_error("prepare a TLS connection");
    }
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
    SSL_CTX_set_cert_verify_callback(context, is_expected, &parts->peer_fingerprint);
    // One connection, one handshake: nobody comes back with a ticket.
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(context, 0);
    SSL_CTX_set_read_ahead(context, 1);
    SSL_CTX_set_default_read_buffer_len(context, buffer_size);
    parts->ssl.reset(SSL_new(context), SSL_free);
    auto* ssl = parts->ssl.get();
    if (ssl == nullptr || !attach(ssl, parts->socket.get())) {
        return openssl_error("prepare a TLS connection");
    }
    wake_every_second(parts->socket.get());
    Stream stream(std::move(parts));
    const auto shaken = stream.again_until_done(
        [&] { return side == Side::server ? SSL_accept(ssl) : SSL_connect(ssl); },
        "agree on TLS with the other host",
        deadline);
    RETURN_IF_ERROR(shaken);
    return stream;
}

Result<>
Stream::keep_waiting(std::string_view what, Deadline deadline, Deadline& next_question) const
{
    if (deadline.passed()) {
        return Error{
            Errc::timeout,
            cat("could not ",
                what,
                ": nothing has moved for too long; check the network, and the other host's disk")};
    }
    if (next_question.passed()) {
        next_question = Deadline::after(question_interval);
        if (parts_->patience.is_peer_lost()) {
            return Error{Errc::unreachable, cat("could not ", what, ": it has left the cluster")};
        }
    }
    return {};
}

Result<std::size_t> Stream::again_until_done(
    const std::function<int()>& call, std::string_view what, Deadline deadline) const
{
    auto next_question = Deadline::after(question_interval);
    for (;;) {
        if (parts_->patience.stopped()) {
            return Error{Errc::conflict, cat("could not ", what, ": it was stopped")};
        }
        errno = 0;
        const int done = call();
        const int system = errno;
        if (done > 0) {
            return static_cast<std::size_t>(done);
        }
        switch (SSL_get_error(parts_->ssl.get(), done)) {
        case SSL_ERROR_ZERO_RETURN:
            return std::size_t{0};
        case SSL_ERROR_WANT_READ:
        case SSL_ERROR_WANT_WRITE:
            RETURN_IF_ERROR(keep_waiting(what, deadline, next_question));
            break;
        case SSL_ERROR_SYSCALL:
            return Error{
                Errc::unreachable,
                cat("could not ",
                    what,
                    ": ",
                    system == 0 ? "the connection has ended" : errno_text(system))};
        default: {
            if (ERR_GET_REASON(ERR_peek_error()) == SSL_R_UNEXPECTED_EOF_WHILE_READING) {
                ERR_clear_error();
                return Error{
                    Errc::unreachable, cat("could not ", what, ": the connection has ended")};
            }
            const bool expected =
                SSL_get_verify_result(parts_->ssl.get()) != X509_V_ERR_CERT_UNTRUSTED;
            auto error = openssl_error(what);
            error.code = expected ? Errc::unreachable : Errc::refused;
            return error;
        }
        }
    }
}

Result<> Stream::write(std::span<const std::byte> bytes)
{
    RETURN_IF_ERROR(queue(bytes));
    return flush();
}

Result<> Stream::queue(std::span<const std::byte> bytes)
{
    while (!bytes.empty()) {
        const auto part = bytes.first(std::min(bytes.size(), record_size));
        const auto sent = again_until_done(
            [&] {
                return SSL_write(parts_->ssl.get(), part.data(), static_cast<int>(part.size()));
            },
            "send to the other host",
            Deadline::after(parts_->patience.silence));
        RETURN_IF_ERROR(sent);
        if (*sent == 0) {
            return Error{Errc::unreachable, "the other host has closed the connection"};
        }
        bytes = bytes.subspan(*sent);
    }
    return {};
}

Result<> Stream::flush()
{
    auto* to = SSL_get_wbio(parts_->ssl.get());
    auto left = BIO_wpending(to);
    auto deadline = Deadline::after(parts_->patience.silence);
    auto next_question = Deadline::after(question_interval);
    for (;;) {
        errno = 0;
        if (BIO_flush(to) > 0) {
            return {};
        }
        const int system = errno;
        if (BIO_should_retry(to) == 0) {
            return Error{
                Errc::unreachable,
                cat("could not send to the other host: ",
                    system == 0 ? "the connection has ended" : errno_text(system))};
        }
        if (parts_->patience.stopped()) {
            return Error{Errc::conflict, "could not send to the other host: it was stopped"};
        }
        // A slow connection is no dead one.
        if (const auto now = BIO_wpending(to); now < left) {
            left = now;
            deadline = Deadline::after(parts_->patience.silence);
        }
        RETURN_IF_ERROR(keep_waiting("send to the other host", deadline, next_question));
    }
}

Result<std::size_t> Stream::read(std::span<std::byte> into)
{
    const auto room = static_cast<int>(std::min(into.size(), record_size));
    return again_until_done(
        [&] { return SSL_read(parts_->ssl.get(), into.data(), room); },
        "receive from the other host",
        Deadline::after(parts_->patience.silence));
}

Result<> Stream::read_all(std::span<std::byte> into)
{
    while (!into.empty()) {
        const auto got = read(into);
        RETURN_IF_ERROR(got);
        if (*got == 0) {
            return Error{Errc::unreachable, "the other host has closed the connection"};
        }
        into = into.subspan(*got);
    }
    return {};
}

void Stream::close()
{
    const auto deadline = Deadline::after(closing_limit);
    while (SSL_shutdown(parts_->ssl.get()) < 0 && !deadline.passed()) {
        if (SSL_get_error(parts_->ssl.get(), -1) != SSL_ERROR_WANT_WRITE) {
            return;
        }
    }
}

} // namespace mmm::tls
