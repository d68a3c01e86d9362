mmm_mond(8) "mmm-ha"

# NAME

mmm_mond - sees at once when the database server of this host fails

# SYNOPSIS

*/usr/lib/mmm-ha/mmm_mond* [_RESOURCE_]

# DESCRIPTION

The daemon of the resource agent *ocf:mmm:mysql*, one per host and resource. Nobody starts it by hand: the agent's start
does, its monitor starts it again when it is gone, and its stop ends it first. It has the parameters of the
resource, which *reload-agent* renews.

It sees what the recurring monitor sees, only at once, and decides nothing about placement:

- The writer's process ends: the host's promotion score is withdrawn, and Pacemaker moves the role at once. This server is
  restarted afterwards.
- The process of another server ends: Pacemaker is told within milliseconds (*crm_resource --fail*), and recovers the
  resource as after a failed monitor. In the cluster's status the failed operation is called _asyncmon_ and its reason
  _Simulated failure_, for which the tool leaves no choice; the log has the true one.
- The server is asked for a sign of life four times in *check_period*, over a connection of the agent's account
  that stays. When it does not answer within *check_timeout*, the same happens. "Too many connections", a
  refused password, and a server that starts or shuts down are no failures.
- The writer's binary log is asked for instead while its disk has less than 1 MiB left: a server that waits for room
  answers all else, and commits nothing. The same time, the same report.

While the cluster or the node is in maintenance it tells nothing. While the server stays down it tells it again every
ten seconds, and at once when the resource is managed again after it was not.

When the configuration changes, when _ping_ips_ begin or cease to answer, and when the server comes up, it judges the host and
publishes what changed, as the monitor does.

While the server is open for writes it keeps the writer's lease: corosync must say that this host has quorum, and
Pacemaker must show that it lives. What is missing for _lease_ seconds has closed the server by then, or ended it.
Not in maintenance or while the resource is not managed, and not for lack of quorum with _no-quorum-policy_ ignore or freeze.

It starts *mmm_broker*, which stays connected to Pacemaker's daemons and answers the agents' questions about node
attributes. Where that does not run, the agents start Pacemaker's tools.

It tells the daemons of the other hosts, over corosync, which clients are connected to the server. Whoever takes over an
address of a lost host resets their connections (*ocf_mmm_vip*(7)).

Twice a second it writes the report from which *mmm_health*(8) answers load balancers. When no monitor has looked at the
server for twelve seconds, as in maintenance, it looks itself.

Without it the cluster works as well, only slower: the next monitor finds what it would have told. Health checks fail
after three seconds.

It ends when its lock file is removed or replaced, and when the process that executes Pacemaker's agents on this node
has ended; beside an open writer only when that is closed. It can be killed at any time.

# FILES

_/run/mmm-ha/mysql-RESOURCE.mond_
	Its lock; whoever holds that is the daemon of the resource.

_/run/mmm-ha/mysql-RESOURCE.hung_
	The server that did not answer, for the actions that follow: demote and stop do not ask it again.

_/run/mmm-ha/mysql-RESOURCE.acted_
	When the cluster last had the promoted server looked at.

_/run/mmm-ha/mysql-RESOURCE.closed_
	Why the writer was closed, for the monitor that finds it so.

_/run/mmm-ha/mysql-RESOURCE.look_
	Whether the server was read-only at the last look, and its lag.

_/run/mmm-ha/health/RESOURCE_
	The report for load balancers; everybody may read it.

_/run/mmm-ha/broker.socket_
	Where *mmm_broker* listens, for root only.

_/run/mmm-ha/clients-RESOURCE-NODEID_
	The clients of another host, by corosync's number of it.

# EXIT STATUS

0 after a request to end, and when another one runs; 1 when its parameters are wrong, or the lock could not be taken.

# SEE ALSO

*ocf_mmm_mysql*(7), *mmm_control*(8), *crm_resource*(8)
