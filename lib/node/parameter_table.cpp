// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/settings.h"

#include <array>

namespace mmm::mysql {

namespace {

using enum ocf::ParameterType;

constexpr std::array parameters{
    ocf::Parameter{
        .name = "masters",
        .shortdesc = "Hosts that may be the writer",
        .longdesc = "Names of the cluster nodes that may be promoted (MMM: mode master), separated "
                    "by spaces. The first one is preferred when they are otherwise equal. "
                    "All other nodes are slaves: they replicate from the writer and are never "
                    "promoted.",
        .required = true,
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "bystanders",
        .shortdesc = "Slaves that only replicate",
        .longdesc =
            "Names of slaves that send no semi-sync acknowledgements, and from which no host "
            "fetches "
            "transactions or data, separated by spaces. A slave whose replication is "
            "delayed or filtered is a bystander automatically. Masters cannot be bystanders.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "voters",
        .shortdesc = "Nodes that only vote",
        .longdesc = "Names of the cluster's nodes that have no database, separated by spaces. A "
                    "promotion does not check them for transactions, and the agent starts no "
                    "server on them. Keep the resource off them by a location constraint.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "source",
        .shortdesc = "External server from which a standby cluster replicates",
        .longdesc = "HOST or HOST:PORT: the writer's address of another site, or a single server. "
                    "All hosts replicate from this server while the cluster does not have the "
                    "ticket mmm-RESOURCE. A constraint must require that ticket for the promoted "
                    "role. See mmm_site(8).",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "credentials",
        .default_value = "/etc/mmm-ha/credentials.cnf",
        .shortdesc = "File with the passwords of the accounts",
        .longdesc = "MySQL option file with one group per account, named like the account, with "
                    "its password: [mmm_agent] password=... and [mmm_replication] password=... "
                    "Only its owner may read it (mode 600). Passwords are never in the cluster's "
                    "configuration.",
    },
    ocf::Parameter{
        .name = "agent_user",
        .default_value = "mmm_agent",
        .shortdesc = "Account of the agent",
        .longdesc = "MySQL account with which the agent logs in to the local server over its "
                    "socket and to other hosts' servers over the network.",
    },
    ocf::Parameter{
        .name = "replication_user",
        .default_value = "mmm_replication",
        .shortdesc = "Account of replication",
        .longdesc = "MySQL account with which replicas log in to their source.",
    },
    ocf::Parameter{
        .name = "tls_ca",
        .shortdesc = "Certificate authority of the servers",
        .longdesc =
            "File with the authority that has signed the servers' certificates. With it the agent "
            "and replication use TLS only, and verify that a server's certificate names the host's "
            "address. Replication gets the TLS files when it is next pointed at a source.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "tls_cert",
        .shortdesc = "Client certificate of this host",
        .longdesc = "File with the certificate that the agent and replication show to other hosts' "
                    "servers. The server's account must be able to read it.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "tls_key",
        .shortdesc = "Key of the client certificate",
        .longdesc =
            "File with the private key of tls_cert. The server's account must be able to read it.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "replication_port",
        .type = integer,
        .default_value = "3306",
        .shortdesc = "Port of the servers",
        .longdesc = "TCP port on which the servers of all hosts listen, for replication and for "
                    "the agent.",
        .lowest = 1,
        .highest = 65535,
    },
    ocf::Parameter{
        .name = "host_map",
        .default_value = "",
        .shortdesc = "Addresses of hosts whose names do not resolve to them",
        .longdesc = "host:address pairs separated by semicolons, for hosts whose names do not "
                    "resolve to their server's address, for instance with a separate network for "
                    "replication. Without an entry the node's name is "
                    "resolved. Use hosts' own addresses, never virtual ones.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "binary",
        .default_value = MMM_DEFAULT_MYSQLD,
        .shortdesc = "Server program",
        .longdesc = "Program of the server (mariadbd or mysqld). It is started directly, not "
                    "through mysqld_safe, which would start it again behind the cluster's back.",
    },
    ocf::Parameter{
        .name = "config",
        .default_value = "/etc/mysql/my.cnf",
        .shortdesc = "Option file of the server",
        .longdesc = "Option file handed to the server as --defaults-file.",
    },
    ocf::Parameter{
        .name = "datadir",
        .default_value = "/var/lib/mysql",
        .shortdesc = "Data directory",
        .longdesc = "Directory with the databases.",
        .unique_group = "datadir",
    },
    ocf::Parameter{
        .name = "user",
        .default_value = "mysql",
        .shortdesc = "System account of the server",
        .longdesc = "System account under which the server runs.",
    },
    ocf::Parameter{
        .name = "log",
        .default_value = "",
        .shortdesc = "Error log",
        .longdesc = "File for the server's error log; empty: as the option file says. The server's "
                    "output without an error log, or before that log is open, is kept in "
                    "/var/log/mmm-ha/mysql-RESOURCE.log.",
    },
    ocf::Parameter{
        .name = "pid",
        .default_value = "/run/mysqld/mysqld.pid",
        .shortdesc = "Pid file",
        .longdesc = "File in which the server writes its process id.",
        .unique_group = "pid",
    },
    ocf::Parameter{
        .name = "socket",
        .default_value = "/run/mysqld/mysqld.sock",
        .shortdesc = "Unix socket",
        .longdesc = "Socket on which the server listens for local connections.",
        .unique_group = "socket",
    },
    ocf::Parameter{
        .name = "additional_parameters",
        .default_value = "",
        .shortdesc = "Further options of the server",
        .longdesc = "Options added to the server's command line, separated by spaces. read-only, "
                    "skip-slave-start and event-scheduler are always set by the agent.",
    },
    ocf::Parameter{
        .name = "durability",
        .default_value = "lossless",
        .shortdesc = "Whether to prefer no data loss or availability (lossless, available)",
        .longdesc =
            "lossless: a commit is acknowledged only when a replica has it (semi-synchronous "
            "replication, AFTER_SYNC, without a time-out), and a host is promoted only after "
            "verifying that it has all committed transactions. without_replica says what happens "
            "while no replica is connected. available: a commit waits acknowledgement_timeout for "
            "a replica, then completes without one. The most advanced host is promoted, and "
            "transactions that may be missing are reported. Without this parameter, a writer that "
            "already runs as with available changes to lossless once a replica has caught up.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "rebuild",
        .default_value = "manual",
        .shortdesc = "Who gives a broken replica new data: manual or auto",
        .longdesc =
            "manual: an operator runs mmm_clone. auto: the cluster does that for a replica whose "
            "data directory is empty or damaged, whose place in the binary log is purged, or whose "
            "SQL thread cannot go on. It does so only if the host is known to have no confirmed "
            "transaction that the writer lacks, and once a day at most; otherwise mmm_control why "
            "gives the reason. Needs mmm_clone on each host.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "without_replica",
        .default_value = "wait",
        .shortdesc = "With durability=lossless and no replica: wait, or continue",
        .longdesc =
            "wait: commits wait until a replica acknowledges them. continue: the writer records in "
            "the cluster that it has no replica, and then commits without one. Until a replica has "
            "caught up, no other host is promoted without the writer's data, unless an operator "
            "accepts the loss. continue needs GTIDs, and takes effect when the agent of every host "
            "has confirmed it. A cluster of two database hosts continues if neither this parameter "
            "nor durability is set. With durability=available the parameter has no effect.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "acknowledgement_timeout",
        .type = integer,
        .default_value = "1000",
        .shortdesc = "Milliseconds a commit waits for a replica",
        .longdesc = "With durability=available a commit that no replica acknowledged within this "
                    "time completes without a semi-sync acknowledgement. So do all later commits, "
                    "until a replica has caught up.",
        .reloadable = true,
        .lowest = 1,
        .highest = 3600000,
    },
    ocf::Parameter{
        .name = "events",
        .type = boolean,
        .default_value = "true",
        .shortdesc = "Run scheduled events on the writer",
        .longdesc = "The event scheduler runs on the writer only. The events that were enabled on "
                    "the last writer are enabled on the next one, others are not. false: the agent "
                    "leaves events alone, and the scheduler is off.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "max_backlog",
        .type = integer,
        .default_value = "60",
        .shortdesc = "Greatest replication lag in seconds",
        .longdesc = "A host further behind than this many seconds is REPLICATION_DELAY: it loses "
                    "its reader addresses and is the last choice for the writer.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "trap_period",
        .type = integer,
        .default_value = "10",
        .shortdesc = "Seconds a replication check must fail before it counts",
        .longdesc = "Replication that is broken or behind changes the host's state after this many "
                    "seconds without a break. Right after a start, the state changes at once.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "auto_set_online",
        .type = integer,
        .default_value = "1",
        .shortdesc = "Seconds in AWAITING_RECOVERY after which a host becomes ONLINE automatically",
        .longdesc = "A host that returns is AWAITING_RECOVERY and becomes ONLINE after this many "
                    "seconds with all checks passed, or at once when it was down for less than a "
                    "minute without a reboot. 0: it waits for mmm_control set_online (the "
                    "default of MySQL-MMM). A quarantined host never becomes ONLINE by itself.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "flap_count",
        .type = integer,
        .default_value = "3",
        .shortdesc = "How often a host may leave ONLINE within flap_duration",
        .longdesc =
            "A host that leaves ONLINE more often than this within flap_duration is "
            "flapping. It stays AWAITING_RECOVERY, and is promoted only when no more stable host "
            "is available. This lasts until mmm_control set_online or, with auto_set_online, until "
            "its checks have not changed for flap_duration. A stop of a healthy server "
            "does not count. 0: off.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "flap_duration",
        .type = integer,
        .default_value = "3600",
        .shortdesc = "Seconds within which drops out of ONLINE are counted",
        .longdesc = "See flap_count. The count survives restarts and reboots.",
        .reloadable = true,
        .lowest = 1,
    },
    ocf::Parameter{
        .name = "mode",
        .default_value = "active",
        .shortdesc = "Whether a cold start waits for all masters (active, wait)",
        .longdesc = "active: the first master that is up may be promoted. wait: after a boot, and "
                    "while no writer is known, a master is promoted only when every other master "
                    "is up too, when wait_for_other_master has passed, or when an operator says "
                    "so (mmm_control set_active).",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "wait_for_other_master",
        .type = integer,
        .default_value = "120",
        .shortdesc = "Seconds that mode=wait waits for the other masters",
        .longdesc = "0: for ever.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "ping_ips",
        .default_value = "",
        .shortdesc = "Addresses that a host pings to check its network",
        .longdesc = "Addresses outside the cluster, separated by spaces or commas, for instance "
                    "the gateway's. A host that reaches none of them for trap_period while others "
                    "do becomes HARD_OFFLINE and loses its roles. When no host reaches them, all "
                    "states stay as they are. Empty: no such check.",
        .reloadable = true,
    },
    ocf::Parameter{
        .name = "ping_interval",
        .type = integer,
        .default_value = "1",
        .shortdesc = "Seconds between two pings of ping_ips",
        .longdesc = "See ping_ips.",
        .reloadable = true,
        .lowest = 1,
        .highest = 3600,
    },
    ocf::Parameter{
        .name = "check_period",
        .type = integer,
        .default_value = "1",
        .shortdesc = "Period in seconds in which mmm_mond checks the server",
        .longdesc = "The monitoring daemon of each host pings its server four times in each "
                    "period. Pacemaker's monitor operations check the server too. They are the "
                    "only check when the daemon does not run.",
        .reloadable = true,
        .lowest = 1,
        .highest = 3600,
    },
    ocf::Parameter{
        .name = "check_timeout",
        .type = integer,
        .default_value = "2",
        .shortdesc = "Seconds the server may take to answer a check",
        .longdesc = "A server that does not answer mmm_mond within this many seconds counts as "
                    "hung (MMM: timeout of the check mysql). A login may take three times as "
                    "long. A server whose process is still working gets sixty times as long. "
                    "Commits during which no log is written may take seven times as long.",
        .reloadable = true,
        .lowest = 1,
        .highest = 3600,
    },
    ocf::Parameter{
        .name = "disk_timeout",
        .type = integer,
        .default_value = "10",
        .shortdesc = "Seconds one write to the server's disk may take",
        .longdesc = "mmm_mond writes one block to the disk of datadir, and to that of the binary "
                    "log if it is another, every two seconds. It reports the server as failed when "
                    "one such write takes longer than this, or when the disk refuses the writes. "
                    "Such a server still answers, but its commits hang. Raise the value if a "
                    "healthy disk can take that long, or a backup freezes the file system for "
                    "longer. 0: off.",
        .reloadable = true,
        .highest = 3600,
    },
    ocf::Parameter{
        .name = "lease",
        .type = integer,
        .default_value = "10",
        .shortdesc = "Self-demotion timeout: seconds the writer stays writable without quorum",
        .longdesc =
            "When corosync has not answered, has had no quorum, or Pacemaker has shown no "
            "sign of life on the writer's host for this long, mmm_mond has made the server "
            "read-only, or killed it. Without fencing, another host that is to "
            "take over waits five seconds longer than this. The timeout does not apply in "
            "maintenance, nor to a lack of quorum with no-quorum-policy=ignore or freeze. Use the "
            "same value on all hosts, and more than twice corosync's token time-out. 0: off.",
        .reloadable = true,
        .highest = 60,
    },
    ocf::Parameter{
        .name = "drain_timeout",
        .type = integer,
        .default_value = "1000",
        .shortdesc = "Time for running requests at a switchover or a stop (ms)",
        .longdesc = "Before a switchover or a stop of the server, new connections are kept "
                    "waiting, and running requests get this many milliseconds to end. A switchover "
                    "then gives open transactions as long again. This needs nftables; 0 turns it "
                    "off. A failover never waits.",
        .reloadable = true,
        .lowest = 0,
        .highest = 10000,
    },
    ocf::Parameter{
        .name = "max_failover_time",
        .type = integer,
        .default_value = "30",
        .shortdesc = "Expected time without writes above which status warns (s)",
        .longdesc = "mmm_control status and the monitoring warn when the loss of the writer's host "
                    "would stop writes for longer than this many seconds, because the next writer "
                    "keeps falling behind. If you set the parameter, they also warn when the "
                    "cluster's own delays exceed it. 0 turns the warning off. The cluster itself "
                    "does not use it.",
        .reloadable = true,
        .lowest = 0,
        .highest = 86400,
    },
    ocf::Parameter{
        .name = "max_kill_retries",
        .type = integer,
        .default_value = "3",
        .shortdesc = "Seconds to wait for clients' statements at a demotion",
        .longdesc = "When a writer is demoted, the agent waits this many seconds for statements "
                    "and table locks that block read_only. Then it kills their connections. New "
                    "writes wait meanwhile.",
        .reloadable = true,
        .lowest = 1,
        .highest = 3600,
    },
};

} // namespace

std::span<const ocf::Parameter> parameter_table()
{
    return parameters;
}

} // namespace mmm::mysql
