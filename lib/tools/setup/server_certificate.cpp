// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MariaDB refuses TLS 1.1 and older, so an old client that uses TLS whenever it is offered must be
// told to use none.
#include "lib/tools/setup/server_certificate.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/random_word.h"
#include "lib/base/text.h"
#include "lib/db/cluster_authority.h"
#include "lib/model/server/outside_source.h"
#include "lib/tools/adapters/tls/authority.h"
#include "lib/tools/setup/file_commands.h"
#include "lib/tools/setup/take_over_plan.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

/// Everybody who reaches a server can try secrets against its certificate.
constexpr std::size_t shortest_secret = 20;

enum class PresentTls {
    impossible, ///< the server's program has no TLS that today's libraries speak
    turned_off,
    of_site,
    replaceable ///< none, ours, or what the server has made itself
};

std::string option_value(const model::ServerOptions& options, std::string_view name)
{
    const auto found = options.find(name);
    return found == options.end() ? "" : found->second;
}

std::optional<tls::ServersOwnAuthority>
authority_of_mysql(const ServerWithTls& server, ThisHost& host)
{
    const auto in_data = [&](std::string_view file) {
        return host.read(cat(option_value(server.variables, "datadir"), file)).value_or("");
    };
    tls::ServersOwnAuthority own{in_data("ca.pem"), in_data("ca-key.pem")};
    const bool is_there = server.series.family == model::ServerFamily::mysql &&
                          tls::is_made_by_mysql(own, in_data("server-cert.pem"));
    return is_there ? std::optional(std::move(own)) : std::nullopt;
}

PresentTls present_tls(const ServerWithTls& server, bool has_authority_of_mysql)
{
    const auto& site = server.options_of_site;
    const auto offered = option_value(server.variables, "have_ssl");
    const auto shown = option_value(server.variables, "ssl_cert");
    if (site.contains("skip_ssl") || site.contains("disable_ssl") ||
        !parse_boolean(option_value(site, "ssl")).value_or(true) ||
        (site.contains("tls_version") && option_value(site, "tls_version").empty())) {
        return PresentTls::turned_off;
    }
    const bool is_named = std::ranges::any_of(
        split("ssl_cert ssl_key ssl_ca ssl_capath"),
        [&](const std::string& name) { return !option_value(site, name).empty(); });
    const bool is_self_made = shown == "server-cert.pem" && has_authority_of_mysql;
    if (is_named || (!shown.empty() && shown != db::certificate_path && !is_self_made)) {
        return PresentTls::of_site;
    }
    // MySQL has that variable if it was built with OpenSSL.
    const bool is_able = server.series.family == model::ServerFamily::mysql
                             ? server.variables.contains("auto_generate_certs")
                             : !offered.empty() && offered != "NO";
    return is_able ? PresentTls::replaceable : PresentTls::impossible;
}

/// Open connections keep their certificate. Empty for MySQL before 8.0.16, which has no such
/// variable.
std::string reload_statement(const ServerWithTls& server)
{
    if (server.series.family == model::ServerFamily::mariadb) {
        return "FLUSH LOCAL SSL;\n";
    }
    return server.variables.contains("tls_ciphersuites") ? "ALTER INSTANCE RELOAD TLS;\n" : "";
}

class CertificatePlanner {
public:
    CertificatePlanner(const model::MmmConfig& config, const ServerWithTls& server, ThisHost& host)
        : config_(config)
        , server_(server)
        , host_(host)
        , trusted_(host.read(db::trusted_authorities).value_or(""))
        , certificate_(host.read(db::certificate_path).value_or(""))
    {
    }

    Result<CertificatePlan> plan() &&
    {
        const auto earlier = authority_of_mysql(server_, host_);
        const auto present = present_tls(server_, earlier.has_value());
        if (present == PresentTls::impossible || present == PresentTls::turned_off) {
            warn(cat(
                present == PresentTls::impossible ? "this server was built without OpenSSL"
                                                  : "an option file turns TLS off",
                ", so replication is not encrypted, and the network can read rows and passwords"));
            return std::move(plan_);
        }
        // Without a common secret the certificate still encrypts.
        const auto authority = tls::Authority::of_secret(
            has_secret() ? config_.top.text("tls_secret") : random_word());
        RETURN_IF_ERROR(authority);
        if (has_secret() || trusted_.empty()) {
            trust(cat("# ", authority->name(), "\n"), authority->certificate(), authority->name());
        }
        trust_source();
        if (present == PresentTls::replaceable) {
            RETURN_IF_ERROR(issue(*authority, earlier));
        }
        return std::move(plan_);
    }

private:
    [[nodiscard]] bool has_secret() const { return config_.top.given("tls_secret"); }

    void warn(std::string_view text)
    {
        plan_.warnings.push_back(cat("warning: ", server_.name, ": ", text));
    }

    /// The file only grows: servers show their earlier certificates until they restart.
    void trust(const std::string& heading, const std::string& certificate, std::string_view whom)
    {
        if (!trusted_.contains(heading)) {
            trusted_ +=
                cat(trusted_.empty() || trusted_.ends_with('\n') ? "" : "\n", heading, certificate);
            plan_.steps.push_back(
                {cat("trust ", whom, ", in ", db::trusted_authorities),
                 db::trusted_authorities,
                 trusted_});
        }
    }

    /// As ssh does with a host's key: what the source shows first counts from then on.
    void trust_source()
    {
        const auto source = model::parse_outside_source(config_.top.text("source"));
        const auto heading = source ? cat("# the source ", source->name(), "\n") : "";
        if (!source || trusted_.contains(heading)) {
            return;
        }
        const bool is_ipv6 = source->host.contains(':');
        const auto shown = host_.run(
            {"timeout",
             "10",
             "openssl",
             "s_client",
             "-starttls",
             "mysql",
             "-showcerts",
             "-connect",
             cat(is_ipv6 ? cat("[", source->host, "]") : source->host, ":", source->port)});
        if (const auto found = tls::find_authority(shown.value_or(""))) {
            trust(heading, found->certificate, cat(found->name, ", which the source has shown"));
        } else {
            warn(cat(
                "\"openssl s_client\" gets no certificate of mmm-ha from the source ",
                source->name(),
                ", so only the parameter tls_ca would verify that server. If it is a cluster of "
                "mmm-ha, repeat this command once it has loaded \"mmm_site grants\""));
        }
    }

    Result<>
    issue(const tls::Authority& authority, const std::optional<tls::ServersOwnAuthority>& earlier)
    {
        plan_.is_ours = true;
        if (!has_secret()) {
            warn(
                "cluster.conf has no tls_secret, so the hosts cannot verify each other's "
                "certificates. Add the same line \"tls_secret WORD\" on all hosts, with a word of "
                "\"openssl rand -hex 16\", and repeat this command");
        }
        auto addresses = role_addresses(config_);
        addresses.insert(addresses.begin(), config_.host(server_.name)->text("ip"));
        addresses.push_back(server_.name);
        addresses.append_range(config_.top.list("tls_names"));
        const auto for_whom = cat("# for ", join(addresses, " "), "\n");
        const auto by_whom = cat("# by ", authority.name(), "\n");
        if (certificate_.starts_with(has_secret() ? for_whom + by_whom : for_whom)) {
            return {};
        }
        const auto issued = authority.issue(addresses, earlier);
        RETURN_IF_ERROR(issued);
        plan_.is_new = true;
        // The other hosts may not trust a new authority yet, so its certificate waits for a
        // restart.
        const bool is_reloaded =
            has_secret() && certificate_.contains(by_whom) &&
            option_value(server_.variables, "ssl_cert") == db::certificate_path;
        const auto reload = is_reloaded ? reload_statement(server_) : "";
        plan_.steps.push_back(
            {reload.empty() ? cat("write a TLS certificate for the server's next start into ",
                                  db::certificate_path)
                            : formatted("load a new TLS certificate for {}", join(addresses, ", ")),
             db::certificate_path,
             cat(for_whom, by_whom, *issued),
             option_value(server_.variables, "socket"),
             reload});
        if (is_reloaded && reload.empty()) {
            warn(formatted(
                "this server version cannot reload its certificate; the new names work after: "
                "mmm_control restart {}",
                server_.name));
        }
        return {};
    }

    const model::MmmConfig& config_;
    const ServerWithTls& server_;
    ThisHost& host_;
    std::string trusted_;
    std::string certificate_;
    CertificatePlan plan_;
};

} // namespace

Result<CertificatePlan>
plan_certificates(const model::MmmConfig& config, const ServerWithTls& server, ThisHost& host)
{
    if (config.top.given("tls_secret") && config.top.text("tls_secret").size() < shortest_secret) {
        return Error{
            Errc::bad_parameter,
            cat("tls_secret",
                config.top.place("tls_secret").to_text(),
                " has fewer than ",
                shortest_secret,
                " characters, and could be guessed; take a word of \"openssl rand -hex 16\"")};
    }
    return CertificatePlanner(config, server, host).plan();
}

Result<> write_certificates(const WriteCertificates& step, ThisHost& host)
{
    // Whatever root's umask is, the server must get to the files.
    const auto folder = step.path.substr(0, step.path.rfind('/'));
    RETURN_IF_ERROR(host.run(making_directory(folder, "755")));
    if (step.owned_like.empty()) {
        return host.write(step.path, step.text, false);
    }
    // The server may start at any moment, and does not with a key that it cannot read.
    const auto draft = cat(step.path, ".new");
    RETURN_IF_ERROR(host.run({"rm", "-f", draft}));
    RETURN_IF_ERROR(host.write(draft, step.text, true));
    RETURN_IF_ERROR(host.run(copying_owner(step.owned_like, draft)));
    RETURN_IF_ERROR(host.run({"mv", "-f", draft, step.path}));
    return {};
}

bool lacks_authority(const model::MmmConfig& config, ThisHost& host)
{
    const auto trusted = host.read(db::trusted_authorities);
    if (!trusted || !config.top.given("tls_secret")) {
        return false;
    }
    const auto authority = tls::Authority::of_secret(config.top.text("tls_secret"));
    return authority && !trusted->contains(authority->name());
}

std::vector<std::string> names_without_certificate(const model::MmmConfig& config, ThisHost& host)
{
    const auto text = host.read(db::certificate_path).value_or("");
    const auto present = split(text.substr(0, text.find('\n')));
    auto names = config.top.list("tls_names");
    std::erase_if(names, [&](const auto& name) { return text.empty() || contains(present, name); });
    return names;
}

Result<> forget_verified_servers(ThisHost& host)
{
    const std::string folder(model::lasting_directory);
    if (host.exists(folder)) {
        const auto notes = model::stored_path("verified-R", "*");
        RETURN_IF_ERROR(
            host.run({"find", folder + "/", "-maxdepth", "1", "-path", notes, "-delete"}));
    }
    return {};
}

} // namespace mmm::config_tool
