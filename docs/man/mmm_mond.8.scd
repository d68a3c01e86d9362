mmm_mond(8) "mmm-ha"

# NAME

mmm_mond - detects a failure of this host's database server at once

# SYNOPSIS

*/usr/lib/mmm-ha/mmm_mond* [_RESOURCE_]

# DESCRIPTION

The daemon of the resource agent *ocf:mmm:mysql*, one per host and resource. Do not start it by hand. The agent starts and stops it,
and restarts it when it is gone. It uses the parameters of the resource, which *reload-agent* renews.

*mmm_mond* finds the same failures as the monitor operation, but at once. It does not decide where roles go.

- The writer's process ends: the host's promotion score is withdrawn, and Pacemaker moves the role at once. The server is
  restarted afterwards.
- The process of a replica ends: Pacemaker learns of it within milliseconds (*crm_resource --fail*), and recovers the
  resource. The cluster's status shows the operation _asyncmon_ with the fixed text _Simulated failure_. The log has the real
  reason.
- The server does not answer within *check_timeout*: the same happens. *mmm_mond* pings the server four times per
  *check_period*, over a persistent connection of the agent's account. "Too many connections", a refused password, and a server
  that starts, shuts down or is busy are not failures.
- The writer's disk has less than 1 MiB left: *mmm_mond* queries the binary log instead, with the same time-out. A server that
  waits for disk space answers pings, but commits nothing.

*mmm_mond* reports nothing while the cluster or the node is in maintenance. While the server stays down, it repeats its report every
ten seconds, and at once when the resource becomes managed again.

It publishes the host's new state when the configuration changes, when _ping_ips_ begin or cease to answer, and when the server
comes up.

While the server is writable, *mmm_mond* enforces the writer's lease. Corosync must report quorum, and Pacemaker must be alive.
If either is missing for _lease_ seconds, the server is read-only or killed by then. This does not apply in maintenance, to an
unmanaged resource, or to lost quorum with _no-quorum-policy_ ignore or freeze.

With _durability_ lossless it guards a MariaDB writer, which confirms a waiting commit when its session is killed. It records such
a commit in the cluster, so that no other host is promoted without it. While commits wait and the cluster does not answer, it holds
the clients back with the nftables table _mmm\_hold\_PORT_.

It measures what a client gets: whether the writer accepts new connections, whether writes wait or fail, whether InnoDB reports
damage, and how old a replica's data is. *mmm_control status* shows the findings.

It starts *mmm_broker*, which stays connected to Pacemaker's daemons and answers the agents' questions about node
attributes. Without *mmm_broker* the agents run Pacemaker's tools.

It sends the list of the server's clients to the other hosts, over corosync. The host that takes over an address of a lost host
resets these clients' connections (*ocf_mmm_vip*(7)).

Twice a second it writes the report from which *mmm_health*(8) answers load balancers. If no monitor operation has checked the
server for twelve seconds, as in maintenance, *mmm_mond* checks the server itself.

Without *mmm_mond* the cluster still works, but only the next monitor operation finds a failure, and nothing guards against
killed commits. Health checks fail after
three seconds.

*mmm_mond* exits when its lock file is removed or replaced, and when pacemaker-execd has ended. On the writer it first waits until
the server is read-only. It can be killed at any time.

# FILES

_/run/mmm-ha/mysql-RESOURCE.mond_
	The lock file, held by the running daemon.

_/run/mmm-ha/mysql-RESOURCE.hung_
	Marks a server that did not answer, so that demote and stop do not query it again.

_/run/mmm-ha/mysql-RESOURCE.acted_
	When the cluster last checked the promoted server.

_/run/mmm-ha/mysql-RESOURCE.closed_
	Why the writer was made read-only, for the next monitor operation.

_/run/mmm-ha/mysql-RESOURCE.look_
	Whether the server was read-only at the last check, and its lag.

_/run/mmm-ha/health/RESOURCE_
	The report for load balancers; everybody may read it.

_/run/mmm-ha/broker.socket_
	Where *mmm_broker* listens, for root only.

_/run/mmm-ha/clients-RESOURCE-NODEID_
	The clients of another host, by its corosync node id.

# EXIT STATUS

0 after a request to end, and when another *mmm_mond* runs; 1 when its parameters are wrong, or the lock could not be taken.

# SEE ALSO

*ocf_mmm_mysql*(7), *mmm_control*(8), *crm_resource*(8)
