// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/http/http_server.h"

#include "lib/base/cat.h"
#include "lib/base/deadline.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/base/text.h"

#include <microhttpd.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <list>
#include <memory>

namespace mmm::http {

namespace {

template<typename Address>
bool bind_to(const Fd& socket, const Address& address)
{
    return ::bind(socket.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
}

bool set_option(const Fd& socket, int level, int name, int value)
{
    return ::setsockopt(socket.get(), level, name, &value, sizeof value) == 0;
}

/// Not valid on a failure, of which errno tells.
Fd listen_on(const net::IpAddress& address, std::uint16_t port)
{
    const bool is_ipv6 = address.family == net::Family::ipv6;
    Fd socket(
        ::socket(is_ipv6 ? AF_INET6 : AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    if (!socket.valid() || !set_option(socket, SOL_SOCKET, SO_REUSEADDR, 1)) {
        return {};
    }
    bool is_bound = false;
    if (is_ipv6) {
        sockaddr_in6 own{};
        own.sin6_family = AF_INET6;
        own.sin6_port = htons(port);
        std::memcpy(&own.sin6_addr, address.bytes.data(), sizeof own.sin6_addr);
        is_bound = set_option(socket, IPPROTO_IPV6, IPV6_V6ONLY, 0) && bind_to(socket, own);
    } else {
        sockaddr_in own{};
        own.sin_family = AF_INET;
        own.sin_port = htons(port);
        std::memcpy(&own.sin_addr, address.bytes.data(), sizeof own.sin_addr);
        is_bound = bind_to(socket, own);
    }
    return is_bound && ::listen(socket.get(), SOMAXCONN) == 0 ? std::move(socket) : Fd();
}

/// The library would listen by itself, but would not say why it could not.
Result<Fd> open_listener(const Endpoint& endpoint)
{
    auto socket =
        listen_on(endpoint.address.value_or(net::IpAddress{net::Family::ipv6}), endpoint.port);
    if (!socket.valid() && !endpoint.address && errno == EAFNOSUPPORT) {
        socket = listen_on({net::Family::ipv4}, endpoint.port);
    }
    if (!socket.valid()) {
        const int failure = errno;
        const auto place = endpoint.address ? cat(net::to_text(*endpoint.address), " ") : "";
        return system_error(cat("listen at ", place, "port ", endpoint.port), failure);
    }
    return socket;
}

/// The open connections, oldest first. The library's own time-out begins anew with each byte, and
/// at its limit of connections the library makes new clients wait.
class Clients {
public:
    void came(MHD_Connection* connection)
    {
        clients_.push_back({connection, Deadline::after(client_patience)});
    }

    void left(MHD_Connection* connection)
    {
        clients_.remove_if([&](const Client& client) { return client.connection == connection; });
    }

    /// No client can be served while the handler runs, so that time does not count against any.
    void allow_more(std::chrono::milliseconds time)
    {
        for (auto& client : clients_) {
            client.deadline = client.deadline.minus(-time);
        }
    }

    void end_overdue()
    {
        while (!clients_.empty() &&
               (clients_.size() > most_connections || clients_.front().deadline.passed())) {
            const auto* info = ::MHD_get_connection_info(
                clients_.front().connection, MHD_CONNECTION_INFO_CONNECTION_FD);
            ::shutdown(info->connect_fd, SHUT_RDWR); // the library notices, and closes the socket
            clients_.pop_front();
        }
    }

    /// Milliseconds as poll(2) takes them.
    [[nodiscard]] int until_overdue() const
    {
        return clients_.empty()
                   ? -1
                   : static_cast<int>(clients_.front().deadline.remaining().count()) + 1;
    }

private:
    struct Client {
        MHD_Connection* connection;
        Deadline deadline;
    };

    std::list<Client> clients_;
};

struct Service {
    const Handler& handler;
    Clients clients = {};
};

void note_connection(
    void* context, MHD_Connection* connection, void**, MHD_ConnectionNotificationCode what)
{
    auto& clients = static_cast<Service*>(context)->clients;
    if (what == MHD_CONNECTION_NOTIFY_STARTED) {
        clients.came(connection);
    } else {
        clients.left(connection);
    }
}

Request request_of(MHD_Connection* connection, const char* path)
{
    Request request{path, {}};
    const auto add = [](void* into, MHD_ValueKind, const char* name, const char* value) {
        if (*name != '\0' || value != nullptr) {
            static_cast<Request*>(into)->arguments.emplace_back(
                name, value == nullptr ? "" : value);
        }
        return MHD_YES;
    };
    ::MHD_get_connection_values(connection, MHD_GET_ARGUMENT_KIND, add, &request);
    if (const char* host = ::MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "Host")) {
        request.host = host;
    }
    return request;
}

MHD_Result send_response(MHD_Connection* connection, Response response)
{
    const std::unique_ptr<MHD_Response, decltype(&::MHD_destroy_response)> made(
        ::MHD_create_response_from_buffer(
            response.body.size(), response.body.data(), MHD_RESPMEM_MUST_COPY),
        ::MHD_destroy_response);
    if (!made) {
        return MHD_NO;
    }
    ::MHD_add_response_header(made.get(), "Content-Type", response.content_type.c_str());
    ::MHD_add_response_header(made.get(), "Cache-Control", "no-store");
    ::MHD_add_response_header(made.get(), "Allow", "GET, HEAD, OPTIONS");
    ::MHD_add_response_header(made.get(), "Connection", "close");
    for (const auto& [name, value] : response.headers) {
        ::MHD_add_response_header(made.get(), name.c_str(), value.c_str());
    }
    return ::MHD_queue_response(connection, response.status, made.get());
}

/// Answers as soon as the headers are there, so the body of a request is never read.
MHD_Result answer_request(
    void* context,
    MHD_Connection* connection,
    const char* path,
    const char* method_text,
    const char*,
    const char*,
    std::size_t*,
    void**)
{
    auto& service = *static_cast<Service*>(context);
    const std::string_view method(method_text);
    if (method != "GET" && method != "HEAD" && method != "OPTIONS") {
        return send_response(
            connection, {MHD_HTTP_METHOD_NOT_ALLOWED, "text/plain", "use GET, HEAD or OPTIONS\n"});
    }
    const auto began = Deadline::Clock::now();
    auto response = service.handler(request_of(connection, path));
    service.clients.allow_more(
        std::chrono::floor<std::chrono::milliseconds>(Deadline::Clock::now() - began));
    if (method == "OPTIONS") {
        response.body.clear(); // of HEAD the library sends the length alone
    }
    service.clients.left(connection);
    service.clients.came(connection);
    return send_response(connection, std::move(response));
}

Result<> run_for_ever(MHD_Daemon* daemon, Clients& clients)
{
    pollfd events{::MHD_get_daemon_info(daemon, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd, POLLIN, 0};
    for (;;) {
        // Without a time-out of its own the library names a time only when it has work left.
        MHD_UNSIGNED_LONG_LONG wanted = 0;
        const bool has_work = ::MHD_get_timeout(daemon, &wanted) == MHD_YES;
        if (::poll(&events, 1, has_work ? 0 : clients.until_overdue()) < 0 && errno != EINTR) {
            return system_error("wait for clients");
        }
        if (::MHD_run(daemon) != MHD_YES) {
            return Error{Errc::internal, "could not serve clients: libmicrohttpd failed"};
        }
        clients.end_overdue();
    }
}

} // namespace

std::optional<Endpoint> parse_endpoint(std::string_view text)
{
    const auto colon = text.rfind(':');
    const bool has_host = colon != std::string_view::npos;
    const auto port = parse_number<std::uint16_t>(has_host ? text.substr(colon + 1) : text);
    auto host = text.substr(0, has_host ? colon : 0);
    if (!port || *port == 0) {
        return std::nullopt;
    }
    if (host.empty() || host == "*") {
        return Endpoint{std::nullopt, *port};
    }
    if (host.starts_with('[') && host.ends_with(']')) {
        host = host.substr(1, host.size() - 2);
    }
    const auto address = net::parse_ip_address(host);
    return address ? std::optional(Endpoint{address, *port}) : std::nullopt;
}

Result<>
serve(const Endpoint& endpoint, const Handler& handler, const std::function<Result<>()>& when_ready)
{
    auto listener = open_listener(endpoint);
    RETURN_IF_ERROR(listener);
    Service service{handler};
    // The library's limit leaves room for the connections that come before the oldest have gone.
    std::array options{
        MHD_OptionItem{MHD_OPTION_LISTEN_SOCKET, listener->release(), nullptr},
        MHD_OptionItem{MHD_OPTION_CONNECTION_LIMIT, 2 * most_connections, nullptr},
        MHD_OptionItem{MHD_OPTION_CONNECTION_MEMORY_LIMIT, request_bytes, nullptr},
        MHD_OptionItem{MHD_OPTION_END, 0, nullptr}};
    const std::unique_ptr<MHD_Daemon, decltype(&::MHD_stop_daemon)> daemon(
        ::MHD_start_daemon(
            MHD_USE_EPOLL,
            0,
            nullptr,
            nullptr,
            answer_request,
            &service,
            MHD_OPTION_NOTIFY_CONNECTION,
            note_connection,
            &service,
            MHD_OPTION_ARRAY,
            options.data(),
            MHD_OPTION_END),
        ::MHD_stop_daemon);
    if (!daemon) {
        return Error{Errc::internal, "could not serve clients: libmicrohttpd did not start"};
    }
    if (when_ready) {
        RETURN_IF_ERROR(when_ready());
    }
    return run_for_ever(daemon.get(), service.clients);
}

} // namespace mmm::http
