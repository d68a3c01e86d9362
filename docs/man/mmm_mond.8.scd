mmm_mond(8) "mmm-ha"

# NAME

mmm_mond - detects a failure of this host's database server at once

# SYNOPSIS

*/usr/lib/mmm-ha/mmm_mond* [_RESOURCE_]

# DESCRIPTION

The daemon of the resource agent *ocf:mmm:mysql*, one per host and resource. The agent starts, stops and restarts it;
do not start it by hand. It uses the parameters of the resource, which *reload-agent* renews.

*mmm_mond* finds the same failures as the monitor operation, but at once; docs/mysql.md says when a server has failed. It does not
decide where roles go, and reports no failure while the cluster or the node is in maintenance. It also:

- publishes the host's state when the configuration changes, when _ping_ips_ begin or cease to answer, and when the server comes up;
- makes the primary read-only, or kills it, when its _lease_ has run out;
- with durability=lossless, blocks the primary's clients while no replica receives its binary log, and records commits that were
  confirmed without a replica (docs/durability.md);
- measures what a client gets, for the findings of *mmm_control status*;
- sends the list of the server's clients to the other hosts, so that they can reset these connections if this host is lost;
- writes the report from which *mmm_health*(8) answers load balancers;
- starts *mmm_broker*, which stays connected to Pacemaker's daemons, so that the agents need not start Pacemaker's tools.

Where hosts are fenced by their leases, *mmm_mond* renews this host's lease. While the server starts or stops, a process named
*mmm-start-lease* does that in its place. After a fencing, *mmm-rejoin* keeps the host out of Corosync while it
reaches only some members. A process named *mmm-shutdown* keeps the port of a parked server closed.

Without *mmm_mond* the cluster still works, but only the next monitor operation finds a failure, an isolated primary's clients are not
blocked, and the health checks fail.

*mmm_mond* exits when its lock file is removed or replaced, and when pacemaker-execd has ended. On the primary it first waits until
the server is read-only. It can be killed at any time.

The agents' journal tags are mysql(RESOURCE), mmm_mond(RESOURCE) and vip(RESOURCE). *crm_mon* truncates the reason of a failed
action; pacemaker.log has all of it.

# FILES

_/run/mmm-ha/mysql-RESOURCE.mond_
	The lock file, held by the running daemon.

_/run/mmm-ha/health/RESOURCE_
	The report for load balancers; everybody may read it.

_/run/mmm-ha/broker.socket_
	Where *mmm_broker* listens, for root only.

In the sources, lib/model/stored/README.md lists the other files in _/run/mmm-ha_.

# EXIT STATUS

0 after a request to end, and when another *mmm_mond* runs; 1 when its parameters are wrong, or the lock could not be taken.

# SEE ALSO

*ocf_mmm_mysql*(7), *mmm_control*(8), *crm_resource*(8)
