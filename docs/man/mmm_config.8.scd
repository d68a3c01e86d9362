mmm_config(8) "mmm-ha" "Cluster administration"

# NAME

mmm_config - set up a cluster from cluster.conf, or from MySQL-MMM's configuration files

# SYNOPSIS

*mmm_config* new --masters _NAME=ADDRESS_,... [--slaves _NAME=ADDRESS_,...] [--writer _ADDRESS_] [--readers _ADDRESS_,...] [_OPTION_]...++
*mmm_config* new [_FILES_] [_OPTION_]...++
*mmm_config* plan [--json] [_FILES_] [--this-host|_REPORT_...]++
*mmm_config* host [--yes|--dry-run] [--json] [_FILES_]++
*mmm_config* cluster [--yes|--dry-run] [--json] [--keep-nodes] [_FILES_]++
*mmm_config* check [--json] [_FILE_|_DIRECTORY_]...++
*mmm_config* pcs|crmsh|cib [_FILES_]++
*mmm_config* haproxy [--bind _ADDRESS_] [--writer-port _PORT_] [--reader-port _PORT_] [--health-port _PORT_] [_FILES_]++
*mmm_config* diff [--json] [_FILES_]++
*mmm_config* apply [--yes|--dry-run] [--json] [--wait [--timeout _SECONDS_]] [--fencing-later] [--this-host] [_FILES_]++
*mmm_config* alerts|leave [--yes|--dry-run] [--json]++
*mmm_config* credentials --output _FILE_ [_FILES_]++
*mmm_config* grants --server _SERIES_ [--agent-user _NAME_] [--replication-user _NAME_] [--monitor-user _NAME_] [--from _ADDRESSES_] [--existing]++
*mmm_config* grants --table++
*mmm_config* directives|variables|help|--version

# DESCRIPTION

*mmm_config* sets up a Pacemaker cluster from a list of its hosts and addresses. That is /etc/mmm-ha/cluster.conf, which *new*
writes, or the files of MySQL-MMM. *host*, *cluster* and *apply* show their plan and ask once. They keep a
copy of each replaced file; after an interruption, run them again. *diff* and *apply* need a running cluster on this host. *apply* needs pcs only to add or
remove a host.

MMM's files are mmm_mon.conf and mmm_agent.conf with what they include, usually mmm_common.conf. A contradiction between them is
an error. mmm_agent.conf is ignored if MMM's agent would have refused it and mmm_mon.conf is valid. If only mmm_common.conf
is found, it is used alone.

As in MMM, the files are searched for in /etc, /etc/mmm and /etc/mysql-mmm, and ".conf" is added to names without it. Files
that everybody may read or write are refused.

# OPTIONS

_FILES_ stands for *--config-dir* and *--cluster*.

*--config-dir* _DIRECTORY_
	The directory of the configuration files and of the files that they include.

*--cluster* _NAME_
	Read mmm_mon_NAME.conf and mmm_agent_NAME.conf, as MMM's programs did for _@NAME_.

*--dry-run*
	Only shows what would be done. For a stopped server, *host* shows only that it would start it.

*--json*
	With *--yes* or *--dry-run*, the commands *host*, *cluster*, *apply*, *alerts* and *leave* print one object. It has _event_
	(done or failed), _changed_ and _dry_run_ (true or false), the lists _changes_ and _messages_, and _text_ with the usual
	output or the reason of a failure. After a failure, some of the changes may have been made.

# COMMANDS

*new*
	Writes cluster.conf with new passwords, readable by root only. Without *--masters* it converts MMM's files, with their
	accounts. If the file exists, its passwords and its cluster_name are kept, and so is a copy.

	*--masters*, *--slaves* _NAME=ADDRESS_,...
		The hosts, by their host names, with their own addresses.

	*--writer* _ADDRESS_, *--readers* _ADDRESS_,...
		The virtual IPs that clients use. Leave them out behind a load balancer.

	*--quorum-device*, *--voter* _NAME=ADDRESS_
		A third vote for an even number of hosts: a machine with *corosync-qnetd*(8), or a node without a database.

	*--source* _HOST_[:_PORT_]
		The cluster is a standby of this server (*mmm_site*(8)), and its servers get ids from 101 on.

	*--max-silence* _SECONDS_
		How long a host may stall before it is fenced. It sets the timing of Corosync, the lease and the watchdog.

	*--without-gtid*
		The running servers, or the source, are MySQL with gtid_mode=OFF, and the cluster keeps that.

	*--watchdog* _DEVICE_
		Fencing by sbd without a disk. It needs three votes. If a host has fencing devices too, these are tried first.

	*--watchdog-timeout* _SECONDS_
		The time after which the watchdog resets a host, 5 to 600. The cluster waits twice as long. The default follows from
		*--max-silence*; with a new cluster's 3 it is 5, or 15 with a quorum device.

	*--durability* lossless|available
		As the parameter of *ocf_mmm_mysql*(7). Default: the value in the file that is replaced, or else
		lossless; two hosts also get without_replica continue. Two hosts without GTIDs have no default.

	*--rebuild* manual|auto
		auto: the cluster itself gives a broken replica new data, when that is safe. Default: manual.

	*--name* _NAME_
		The name that *cluster* gives the cluster (cluster_name in cluster.conf): letters, digits, hyphens and underscores.
		Default: mmm- and the first master's name, like mmm-M1, cut to 32 characters. Clusters that share a quorum device need
		different names. A cluster that exists keeps its name, and *new* adds none to its cluster.conf. Without cluster_name
		the name is mmm.

	*--output* _FILE_
		Write this file instead.

*plan*
	Checks all hosts, and changes nothing. It shows what *host* would do on each, which server takes the writes, and what *apply*
	would do with the others. It fails if anything is in the way, such as a closed port, and names the remedy. It asks the other
	hosts by *ssh*(1), as root or as the user of *sudo*(8), unless a _REPORT_ file has their reports.

	*--verbose*
		Lists every step. *apply* has this option too.

	*--try-ports*
		Only tries the ports. *plan* runs this on all hosts at once.

	*--this-host*
		Prints only this host's report. It has no passwords.

	*--json*
		Prints an object with _take_over_ (true or false), _primary_, _text_, and the lists _obstacles_, _before_apply_ and _warnings_.

*host*
	Prepares this host for the cluster. It creates the agent's and the replication account for each host's address, outside the
	binary log, drops those for whole networks and for hosts that have left, and writes their passwords to
	/etc/mmm-ha/credentials.cnf. It gives the server a certificate in /etc/mysql/mmm-ha, unless it has your own. It writes the server's settings to zz-mmm.cnf,
	those that may be secrets to /etc/mysql/mmm-ha/secrets.cnf, and restarts the server if they
	are new. It keeps systemd from starting the server, removes the distribution's example cluster, and sets the password of
	the user hacluster. Then it runs the agent's preflight on this and the other servers, and names each fault. The server's
	data is not changed. If cluster.conf has new passwords, the accounts get them.

	MySQL's clients report an unreadable secrets.cnf to other users, but still work. Debian's MySQL package cannot be configured while
	the cluster's server runs: use *mmm_control restart --pause*, then *apt-get --fix-broken install*.

	A server that has tables, a source or replicas is in use. It keeps its role, its server_id and its unit until *apply*, and is
	restarted only for what cannot wait, such as a binary log.

	On the machine of the third vote it only allows pcs to log in, starts corosync-qnetd on a quorum device, and takes the secrets
	that the machine does not need, the comments and the <server> sections out of cluster.conf.

*cluster*
	Joins the hosts to a cluster with *pcs*(8), adds the quorum device and enables sbd if cluster.conf has them, starts
	the cluster, and prints an example of a fencing device for each node that has none. It does only what is missing.
	It does not let pcs probe the watchdogs, which resets some machines; *host* checks each device without opening it.

	*--keep-nodes*
		If a cluster runs already with other nodes, succeeds and changes nothing. *apply* adds and removes hosts.

*check*
	Lists all errors in the files. First come those that MMM refused, in MMM's words. Then come those that MMM accepted but no
	cluster can use: invalid or duplicate addresses, masters that do not name each other, unknown hosts and invalid numbers. For a
	directory it checks cluster.conf and all of MMM's files there, also those of other clusters and of the tools. Warnings name unused directives,
	and what replaces them.

	*--json*
		Prints an object with _valid_ (true or false) and the lists _files_, _errors_ and _warnings_.

*pcs*, *crmsh*, *cib*
	Prints the cluster's configuration: as commands of *pcs*, as lines of *crm configure*, or as the configuration
	section of the CIB. The first two are for a cluster without these resources. The output has no passwords.
	On RHEL and Fedora, a resource that you write yourself needs config=/etc/my.cnf and socket=/var/lib/mysql/mysql.sock, and with
	Oracle's packages binary=/usr/sbin/mysqld.

*haproxy*
	Prints a whole haproxy.cfg: one port that leads to the primary, and one for reads. It asks *mmm_health*(8) on each host.

	*--bind* _ADDRESS_
		Where HAProxy listens. Default: all addresses.

	*--writer-port*, *--reader-port*, *--health-port* _PORT_
		Defaults: 3306 and 3307 on HAProxy, and 8008 on the hosts.

*diff*
	Shows what *apply* has left to do on the hosts, and in the running cluster: "+" for an addition, "-" for a removal, and "~" for a new value.
	Lines with "stays:" name what is kept although the files lack it. Other parameters, the times of operations and other
	resources are not compared. If you delete durability, without_replica, rebuild, max_silence, mysql_binary, mysql_datadir or
	mysql_socket from cluster.conf, its value stays.

	*--json*
		Prints an object with _differs_ (true or false) and the lists _changes_, _notes_ (what stays) and _obstacles_ (what
		*apply* cannot change). A failure is an object whose _event_ is _failed_, with its _text_.

*apply*
	Makes all hosts and the cluster match /etc/mmm-ha/cluster.conf. If *ssh*(1) reaches all hosts that are up, it shows the plan
	of all of them, asks once, copies the files of /etc/mmm-ha to them, and runs *host* and *cluster* where needed. It refuses on
	a host that has missed an earlier change, and while another *apply* runs. A cluster.conf with *include* or *this* is not copied to other hosts.
	Nor are \*.pem files. Except for cluster.conf, a file that you have changed or removed on a host is left alone there. *apply* also
	copies /etc/cron.d/mmm-backup, and enables the mmm-ha units that are enabled here.

	It then makes the changes that *diff* shows, in one transaction. For a parameter that the agent cannot reload, it first
	restarts the servers one after the other, with one switchover. A cluster with three nodes and no fencing device, or with a watchdog, gets the device
	mmm-lease, see *fence_mmm_lease*(8). It refuses without quorum or fencing, and when a
	host cannot become a node. It also refuses when a watchdog's sbd does not run or has unsuitable time-outs. The cluster restarts
	the empty servers of a new cluster.

	Servers in use are taken over while they run, as *plan* has shown. The primary keeps its role, hosts without tables get a copy
	of its data, and the other hosts' data is compared with it. That needs mmm-ha-tools on each host. It fails if a replica differs,
	although the cluster then runs.

	A host that was added to cluster.conf joins. *apply* makes it a node, using cluster_password, and gives it the data with
	*mmm_clone*(8). Its server does not start before that, and tables of its own are kept until *mmm_restore --remove-old*. The host needs *mmm_config host* and a fencing device first. A host that was removed from cluster.conf is
	stopped, leaves the cluster, and keeps its data. That is refused for the primary, for this host, and for the last replica with
	durability=lossless. No other server restarts. A new machine with the name of a lost host joins in the same way.

	A change that needs manual steps, such as a host's address, is refused with these steps.

	*--this-host*
		Uses no ssh, and changes only the cluster's configuration.

	*--wait*
		Returns when clients can write; on a standby, when Pacemaker is idle.

	*--timeout* _SECONDS_
		The time after which *--wait* fails. Default: 300.

	*--yes*
		Does not ask. Required without a terminal.

	*--fencing-later*
		Applies also without a fencing device, and does not add mmm-lease in its place. Pacemaker starts nothing before there is one.

*alerts*
	Registers *mmm_alert*(8) with Pacemaker, for all databases and for each group of /etc/mmm-ha/alert.cnf, and enables
	mmm-alert.service on this node. Run it on each node. It adds only what is missing, and needs no cluster.conf.

*leave*
	Hands the servers of all hosts back to systemd, as plain replication from the present primary, and removes the database, its
	addresses and its alerts from the cluster. Run it on one host; repeat it if interrupted. It needs no cluster.conf.
	docs/runbooks.md says what to do before and afterwards.

	To abort while Pacemaker still has the stopped database, run *pcs resource enable mysql-clone*. To return later, run *host*,
	*cluster* and *apply*; writes stop from *host* on the primary until *apply* has finished. Otherwise you can drop the account
	mmm_agent, and purge the packages unless a device uses fence_mmm. Replication still uses mmm_replication.

*credentials*
	Writes the passwords of agent and replication into the file of *--output*, usually
	/etc/mmm-ha/credentials.cnf. Every host needs one. The file is replaced atomically, with mode 600. A missing directory is created.

*grants*
	Prints SQL that creates the cluster's accounts with the least privileges. Fill in quoted passwords, and run it on every host. It
	stays out of the binary log.

	*--server* _SERIES_
		mysql-5.6, mysql-5.7, mysql-8.0, mysql-8.4, mysql-9.7, mariadb-10.5, mariadb-10.11, mariadb-11.8 or
		mariadb-12.0.

	*--agent-user* _NAME_, *--replication-user* _NAME_
		The accounts' names. Default: mmm_agent and mmm_replication.

	*--monitor-user* _NAME_
		Also creates a monitoring account for *mmm_agentx*(8) and *mmm_metrics*(8), usually mmm_monitor.

	*--from* _ADDRESSES_
		The hosts' addresses, separated by commas. Default: a placeholder.

	*--existing*
		The accounts exist already, for example from MMM. They only get the privileges that they lack.

	*--table*
		Prints instead which privilege is needed for what, in every major version, as Markdown.

*directives*
	Prints what becomes of each directive of MMM's files, as Markdown.

*variables*
	Prints which server variables matter to a cluster, and why, as Markdown.

*help*
	Shows all commands and options.

# WHAT BECOMES OF THE FILES

Hosts become nodes of the same names, and each role becomes a VIP resource with the constraints mmm-hosts-ROLE-HOST and
mmm-prefer-ROLE. *directives* lists the rest.

A value that the files do not set gets the agent's default. The exception is auto_set_online, which gets MMM's default 0:
hosts that come back wait for *mmm_control set_online*.

# EXIT STATUS

[[ *0*
:[ done; *diff*: there is no difference
|  *1*
:  it could not be done, or the files are wrong; a line each on standard error says why
|  *2*
:  invalid command line
|  *3*
:  *diff*: there is a difference

# FILES

/etc/mmm-ha/cluster.conf, /etc/mmm_\*.conf, /etc/mmm/mmm_\*.conf, /etc/mysql-mmm/mmm_\*.conf

# EXAMPLE

```
# mmm_config new --masters M1=192.168.0.65,M2=192.168.0.66 --slaves slave1=192.168.0.67 --writer 192.168.0.70
# mmm_config apply
```

Without ssh, copy cluster.conf and run *host* on each host, then *cluster* and *apply* on one.

# SEE ALSO

*mmm_control*(8), *mmm_health*(8), *ocf_mmm_mysql*(7), *ocf_mmm_vip*(7), *pcs*(8), *crm*(8)
