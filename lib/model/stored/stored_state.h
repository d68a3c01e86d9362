// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// All state that the programs keep. Names, paths, the alert's selection, the bug report and the
// table in the README.md beside it come from here. Hosts with other versions read the same values,
// so a released name never changes. Pure.
#pragma once

#include "lib/base/cat.h"

#include <array>
#include <string>
#include <string_view>

namespace mmm::model {

constexpr const char* lasting_directory = "/var/lib/mmm-ha";
constexpr const char* runtime_directory = "/run/mmm-ha";

namespace stored {

enum Kind {
    transient, ///< a node attribute that lasts while the node is a member
    unlisted,  ///< the same, but private: it is not in the CIB, and disturbs no transition
    permanent, ///< a node attribute in the cluster's configuration
    lasting,   ///< a file in lasting_directory
    runtime,   ///< a file in runtime_directory, which lasts until a boot
    elsewhere
};

enum Use {
    plain,
    alerts,  ///< Pacemaker calls mmm_alert when the attribute changes
    reported ///< the file has neither rows nor secrets, and belongs into a bug report
};

struct Value {
    /// An attribute's whole name is "mmm-NAME-R", unless it begins with "mmm-". R is the resource.
    std::string_view name;
    Kind kind;
    std::string_view meaning;
    Use use = plain;
};

inline constexpr auto table = std::to_array<Value>({
    {"state", transient, "the host's state", alerts},
    {"reason", transient, "why the host is not ONLINE", alerts},
    {"checks", transient, "the results of its checks", alerts},
    {"refusal", transient, "why its promotion is refused", alerts},
    {"waiting", transient, "since when and why its clients' commits wait", alerts},
    {"alone", transient, "since when it commits without a replica", alerts},
    {"doubts", transient, "its warnings about clients' troubles and the next failover", alerts},
    {"why", transient, "the kind of its reason, and the number of its error"},
    {"since", transient, "when its state last changed, by its own clock"},
    {"address", transient, "the address from which other hosts replicate"},
    {"version", transient, "the version of its running server"},
    {"progress",
     transient,
     "what it has to apply before it can be promoted, or its slow start or shutdown"},
    {"unproven", transient, "it has lost power, and may lack acknowledged transactions"},
    {"source", transient, "the external source that it follows as a standby"},
    {"settings", transient, "which of its options wait for a restart"},
    {"bystander", transient, "why it does not acknowledge, and is no source"},
    {"filter", transient, "the replication filter of a master"},
    {"expires", transient, "when its passwords and certificates expire"},
    {"events-off",
     transient,
     "the writer's scheduled events of which it is unknown whether they should run"},
    {"rebuild", transient, "why the cluster rebuilds the host, or what keeps it from that"},

    {"closed", unlisted, "what the old writer had when it became read-only"},
    {"opened", unlisted, "that the new writer is writable"},
    {"move", unlisted, "the last move, for the other hosts' history"},
    {"loss",
     unlisted,
     "what the host has rolled back or set aside, and its rebuilds, for the same"},
    {"request", unlisted, "who has asked for a move"},
    {"warm", unlisted, "an order to list or load the writer's pages before a move, or the answer"},
    {"accept-loss", unlisted, "who accepts that a promotion loses transactions"},
    {"unreached", unlisted, "the masters whose servers the host does not reach"},
    {"lag", unlisted, "how far it is behind an external source"},
    {"behind", unlisted, "its lag, while that is not what its server says"},
    {"backlog", unlisted, "how long a master would need to catch up in a failover, and why"},
    {"variables", unlisted, "the settings that the application depends on, and its cluster.conf"},
    {"backed-up", unlisted, "the newest backup and archived log that it has heard of"},
    {"disks", unlisted, "the size and free space of the disks of its data and logs"},
    {"starting", unlisted, "the version of a master's server, until it has a score"},
    {"current", unlisted, "there has been a writer since the node joined"},
    {"notes", unlisted, "whether the host recognises its data, and the last term that it has seen"},
    {"compared-copy",
     unlisted,
     "the result of a comparison that the host has copied into its notes"},
    {"ring", unlisted, "which of a read-only master's own transactions the writer may replicate"},
    {"accounts", unlisted, "when the cluster's accounts last changed on the host"},
    {"certificate", unlisted, "whether its server shows the cluster's certificate"},
    {"mmm-told", unlisted, "the findings of which traps and hooks have told"},
    {"look", unlisted, "whether the host can take part in a clone; R is the receiving host"},
    {"transfer", unlisted, "the progress of a clone; R is the receiving host"},
    {"mmm-restore-R-prepare", unlisted, "the progress of a restore of the cluster"},
    {"mmm-restore-R-exchange", unlisted, "the same, while the data is exchanged"},

    {"writer", permanent, "a master's last term, which it records before it opens"},
    {"standby", permanent, "the term of an external source"},
    {"gone", permanent, "what the host had at most when it left, until it acknowledges again"},
    {"back", permanent, "since which term an absent host is back"},
    {"continue", permanent, "that the host keeps to `without_replica=continue`"},
    {"leased", permanent, "that the host's server answers only while its fencing lease is renewed"},
    {"admin", permanent, "the last `set_offline` or `set_online`; location rules test it"},
    {"restart", permanent, "how far `mmm_control restart` has got, until it has finished"},
    {"parameters", permanent, "the new parameters with which `mmm_config apply` has restarted it"},
    {"mmm-joining", permanent, "that a new host waits for its data, and starts no server"},
    {"taken-over",
     permanent,
     "that the data may be older than the binary logs, so that an empty server cannot catch up"},
    {"compared", permanent, "the last comparison of the host's data, until it gets new data"},
    {"crashed",
     permanent,
     "the tables that a crash or a start has put in doubt, until a comparison or new data"},
    {"written", permanent, "a write on a read-only master, until a comparison or new data"},
    {"old-data",
     permanent,
     "the size and place of data that a rebuild has kept, until `mmm_restore --remove-old`"},
    {"hand-back", permanent, "an unfinished hand-back, until either site is writable"},
    {"events",
     permanent,
     "which scheduled events ran, and which did not, when the master was last the writer"},
    {"backups", permanent, "the mark of this cluster's backups"},
    {"backups-home", permanent, "the hosts' addresses for which that mark holds"},
    {"restored", permanent, "the cluster's last restore"},
    {"highest",
     permanent,
     "MariaDB: the highest billion of GTID numbers that the cluster has used"},
    {"kept",
     permanent,
     "the configuration still has the attributes that the host copied into its notes"},

    {"mysql-R.binlog",
     lasting,
     "notes: its own last term, and the last that it has seen",
     reported},
    {"mysql-R.power", lasting, "notes: its data, and whether it has lost power", reported},
    {"mysql-R.own", lasting, "notes: its harmless writes", reported},
    {"mysql-R.host",
     lasting,
     "notes: its quarantine, TLS files, mount points and last rebuild",
     reported},
    {"mysql-R.kept", lasting, "notes: copies of its permanent attributes", reported},
    {"mysql-R.history", lasting, "the last 1000 moves, losses and events", reported},
    {"mysql-R.fenced",
     lasting,
     "the hosts that were fenced by their lease, and in which term",
     reported},
    {"mysql-R.tables", lasting, "the MyISAM and Aria tables that a crash has put in doubt"},
    {"mysql-R.flaps", lasting, "when the host has left ONLINE, within `flap_duration`", reported},
    {"mysql-R.environment",
     lasting,
     "the time zone and allocator that its server had from systemd; edit it to change them",
     reported},
    {"mysql-R.backups", lasting, "the times of its last backups", reported},
    {"mysql-R.transfer", lasting, "the steps of a transfer, until it ends", reported},
    {"backup-mounts", lasting, "where backup directories were mounted", reported},
    {"description",
     lasting,
     "the files that `mmm_config apply` has last brought, and their number"},
    {"settings-of-writer",
     lasting,
     "on a host that joins: the writer's options that no variable shows"},
    {"settings-apart", lasting, "the server settings that `cluster.conf` gives to single hosts"},
    {"account-addresses", lasting, "the addresses for which `mmm_config host` has made accounts"},
    {"verified-R",
     lasting,
     "that the server at the address R has shown a certificate of the cluster"},
    {"archive-ages", lasting, "for how long each folder of `archive` has been kept"},
    {"archive", lasting, "transactions that were rolled back or quarantined, for 30 days"},

    {"mysql-R.state", runtime, "the role, the last judgement, the published values", reported},
    {"mysql-R.look", runtime, "the last look at the server, for 20 s", reported},
    {"mysql-R.lag", runtime, "the last measurement of the lag, for 30 s", reported},
    {"mysql-R.open", runtime, "that the server is the writer, until the demotion", reported},
    {"mysql-R.acted", runtime, "when the cluster last ran an action, for self-demotion", reported},
    {"mysql-R.closed", runtime, "that the self-demotion timeout has closed the writer", reported},
    {"mysql-R.lease", runtime, "until when the kernel lets the server answer", reported},
    {"mysql-R.lost", runtime, "when other hosts were lost", reported},
    {"mysql-R.defect", runtime, "why the host needs new data, with `rebuild=auto`", reported},
    {"mysql-R.events", runtime, "what the writer knows of the scheduled events, and has recorded"},
    {"mysql-R.failing", runtime, "since when the server's starts have failed", reported},
    {"mysql-R.hung", runtime, "that the server was found hung", reported},
    {"mysql-R.tried", runtime, "which addresses and accounts have served this host's tries"},
    {"mysql-R.options", runtime, "digests of the options with which the server started"},
    {"mysql-R.fault", runtime, "the step at which a test kills the agent"},
    {"transfer-R.done", runtime, "that a transfer's worker has finished"},
    {"clients-R", runtime, "the clients of another host; R is that host"},
    {"connections-R", runtime, "since when each connection to the server exists, for a drain"},
    {"address-R", runtime, "the resource that has put the floating address R on this host"},
    {"login-R", runtime, "a refused login that is not repeated; R is the account and the host"},
    {"tls-R", runtime, "that a server has demanded TLS; R is the account, address and port"},
    {"unverified-R", runtime, "the certificate at the address R that has failed the verification"},
    {"health", runtime, "the reports for load balancers, for 3 s"},

    {"mmm-epoch", elsewhere, "a cluster property; with `admin_epoch`, how new the terms are"},
    {"mmm-term-R", elsewhere, "a cluster property: the last term's number, revision and writer"},
    {"mmm-R", elsewhere, "a ticket: a cluster with a source may write, until all nodes stop"},
    {"mmm-leave",
     elsewhere,
     "a meta attribute of the database: the writer, while `mmm_config leave` stops the servers"},
    {"mmm-leave-R",
     elsewhere,
     "a resource of `mmm_config leave`, and the private attribute with each host's answer; R is "
     "random"},
    {"mmm-take-over",
     elsewhere,
     "a constraint: only the primary may be promoted, until `mmm_config apply` has taken it over"},
    {"mmm-take-over-R",
     elsewhere,
     "a second constraint and the resources of that work, and the private attribute with each "
     "host's answer"},
    {"mmm.site_terms", elsewhere, "an SQL table: the site terms of a cluster with a source"},
    {"/run/mmm-ha-alert", elsewhere, "what `mmm_alert` has told each recipient"},
});

} // namespace stored

/// A row of the table. A name that the table lacks does not compile.
struct Stored {
    consteval Stored(const char* name) // NOLINT(google-explicit-constructor): written as a literal
    {
        while (stored::table.at(row).name != name) {
            ++row;
        }
    }

    std::size_t row = 0;
};

/// The value's whole name; of a file without the directory.
inline std::string whole_name(const stored::Value& value, std::string_view resource)
{
    std::string name(value.name);
    if (value.kind < stored::lasting && !name.starts_with("mmm-")) {
        return cat("mmm-", name, "-", resource);
    }
    const auto at = name.find('R');
    return at == std::string::npos ? name : name.replace(at, 1, resource);
}

/// attribute_name("state", "mysql") is "mmm-state-mysql".
inline std::string attribute_name(Stored what, std::string_view resource = {})
{
    return whole_name(stored::table.at(what.row), resource);
}

/// Only tests and MMM_HISTORY_DIRECTORY give a `directory`.
inline std::string
stored_path(Stored file, std::string_view resource = {}, std::string_view directory = {})
{
    const auto& value = stored::table.at(file.row);
    const auto* usual = value.kind == stored::lasting ? lasting_directory : runtime_directory;
    return cat(directory.empty() ? usual : directory, "/", whole_name(value, resource));
}

/// The path of a database's lock or socket. These hold no state.
inline std::string lock_or_socket(std::string_view resource, std::string_view suffix)
{
    return cat(runtime_directory, "/mysql-", resource, suffix);
}

} // namespace mmm::model
