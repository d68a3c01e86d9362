mmm_agentx(8) "mmm-ha"

# NAME

mmm_agentx - serves MMM-HA-MIB as a subagent of snmpd

# SYNOPSIS

*mmm_agentx* [--resource _NAME_] [--socket _ADDRESS_] [--max-age _SECONDS_] [--ping-interval _SECONDS_]

# DESCRIPTION

*mmm_agentx* runs in the foreground, one per node, and answers snmpd's requests for MMM-HA-MIB: the cluster, its hosts,
roles, checks, replication and changes of the primary, as this node sees them. It reads the cluster only on request, when its
data is older than _--max-age_. All values of a request come from one snapshot.

It needs the group *haclient*, whose members may query Pacemaker, and access to snmpd's AgentX socket.

A child process parses the requests; a seccomp filter keeps it from Pacemaker and from all files.
It waits for snmpd to start, and reconnects after a restart of snmpd. snmpd is told to wait five seconds for an answer. If
the cluster does not answer, _mmmClusterReachable_ is false.

# OPTIONS

*--resource* _NAME_
	The database resource, or its clone. Needed when the cluster has several.

*--socket* _ADDRESS_
	snmpd's _agentXSocket_, as net-snmp writes it: a path, or _tcp:localhost:705_. Default: net-snmp's own
	(_/var/agentx/master_).

*--max-age* _SECONDS_
	How old an answer may be, 0 to 3600. Default: 5.

*--ping-interval* _SECONDS_
	How often to try to reconnect to snmpd, 1 to 3600. Default: 5.

*--help*, *--version*
	Print the help, or the version.

# FILES

_/etc/mmm-ha/monitor.cnf_
	The monitoring account: one group named after the user, with *password*. Owner root, group haclient, mode 640.
	Without this file the servers' own values are missing, such as version and lag.

_/usr/share/snmp/mibs/MMM-HA-MIB.txt_
	The description of each object.

# ENVIRONMENT

*MMM_MONITOR_FILE*, *MMM_HISTORY_DIRECTORY*, *MMM_PACEMAKER_TOOLS*, *MMM_COROSYNC_FILE*
	Other paths of monitor.cnf, of the history of moves (_/var/lib/mmm-ha_), of Pacemaker's tools (_/usr/sbin_) and of
	corosync.conf.

# EXIT STATUS

0 when it was ended by a signal, 1 when net-snmp refused the subtree or the child failed, 2 for a wrong option.

# SEE ALSO

*mmm_alert*(8), *mmm_metrics*(8), *mmm_control*(8), *snmpd.conf*(5)
