mmm_config(8) "mmm-ha" "Cluster administration"

# NAME

mmm_config - make a cluster of hosts, or out of MySQL-MMM's configuration files

# SYNOPSIS

*mmm_config* new --masters _NAME=ADDRESS_,... [--slaves _NAME=ADDRESS_,...] [--writer _ADDRESS_] [--readers _ADDRESS_,...] [_OPTION_]...++
*mmm_config* new [--config-dir _DIRECTORY_] [--cluster _NAME_] [_OPTION_]...++
*mmm_config* host|cluster [--yes|--dry-run] [--config-dir _DIRECTORY_] [--cluster _NAME_]++
*mmm_config* check [_FILE_|_DIRECTORY_]...++
*mmm_config* pcs|crmsh|cib [--config-dir _DIRECTORY_] [--cluster _NAME_]++
*mmm_config* haproxy [--bind _ADDRESS_] [--writer-port _PORT_] [--reader-port _PORT_] [--health-port _PORT_] [--config-dir _DIRECTORY_] [--cluster _NAME_]++
*mmm_config* diff [--config-dir _DIRECTORY_] [--cluster _NAME_]++
*mmm_config* apply [--yes|--dry-run] [--fencing-later] [--config-dir _DIRECTORY_] [--cluster _NAME_]++
*mmm_config* credentials --output _FILE_ [--config-dir _DIRECTORY_] [--cluster _NAME_]++
*mmm_config* grants --server _SERIES_ [--agent-user _NAME_] [--replication-user _NAME_] [--monitor-user _NAME_] [--from _NETWORK_] [--existing]++
*mmm_config* grants --table++
*mmm_config* directives++
*mmm_config* variables++
*mmm_config* help++
*mmm_config* --version

# DESCRIPTION

*mmm_config* makes a cluster of Pacemaker out of one description of its hosts and addresses: the file that *new* writes,
/etc/mmm-ha/cluster.conf, or the files of MySQL-MMM, which it reads as MMM's programs did. *host*, *cluster* and *apply* tell what
they are going to do and ask once, can be run again, and keep a copy of each file that they replace. *diff* and
*apply* need a running cluster on this host; only to add or remove a host does *apply* need pcs.

MMM's files are mmm_mon.conf and mmm_agent.conf with what they include, usually mmm_common.conf. What two of them
say differently is an error; mmm_agent.conf does not count where MMM's agent would have refused it and mmm_mon.conf is
right. Where only mmm_common.conf is found, it is taken for all.

As in MMM the files are sought in /etc, /etc/mmm and /etc/mysql-mmm, ".conf" is added to names without it, and files
that everybody may read or write are refused.

# OPTIONS

*--config-dir* _DIRECTORY_
	Where the files are, and what they include.

*--cluster* _NAME_
	Read mmm_mon_NAME.conf and mmm_agent_NAME.conf, as MMM's programs did for _@NAME_.

# COMMANDS

*new*
	Writes the description of a new cluster, with new passwords, for root only. Without *--masters* it is made of MMM's files,
	with their accounts. Every host needs the same file. When there is one already, its passwords stay, and so does a copy of it.

	*--masters*, *--slaves* _NAME=ADDRESS_,...
		The hosts, by the names that their systems have, with their own addresses.

	*--writer* _ADDRESS_, *--readers* _ADDRESS_,...
		The addresses that clients use. Leave them out behind a load balancer.

	*--quorum-device*, *--voter* _NAME=ADDRESS_
		A third vote for an even number of hosts: a machine with *corosync-qnetd*(8), or a node without a database.

	*--source* _HOST_[:_PORT_]
		The cluster is a standby of this server (*mmm_site*(8)), and its servers get ids from 101 on.

	*--without-gtid*
		That server is MySQL with gtid_mode=OFF, and so are the cluster's.

	*--watchdog* _DEVICE_
		Fencing by sbd without a disk, in place of fencing devices. It needs three votes.

	*--watchdog-timeout* _SECONDS_
		After which the watchdog resets a host, 5 to 600. When not given: 5, with a quorum device 15. The cluster waits twice as long.

	*--durability* lossless|available
		As the parameter of *ocf_mmm_mysql*(7). When not given: lossless with three hosts or more; with two and a third
		vote lossless and without_replica continue; otherwise available.

	*--name* _NAME_
		The name that *cluster* gives the cluster (cluster_name in the description): letters, digits, hyphens and underscores.
		When not given: mmm. Clusters that share a quorum device need different names. A cluster that exists keeps its name.

	*--output* _FILE_
		Another place for the file.

*host*
	Makes the host on which it runs ready for the cluster: the accounts of the agent and of replication, past the binary log;
	their passwords in /etc/mmm-ha/credentials.cnf; the server's settings in a file zz-mmm.cnf behind those of the distribution,
	and a restart of the server if they are new. systemd does not start the server any more, the distribution's example
	of a cluster is removed, and the user hacluster gets its password. Then it looks at the server, and at those of the other hosts, as the
	agent's preflight does, and names each fault. The server's data stays as it is. With other passwords in the description it changes
	those of the accounts.

	On the machine of the third vote it only lets pcs in, and starts corosync-qnetd on a quorum device.

*cluster*
	Joins the hosts to a cluster with *pcs*(8), adds the quorum device and enables sbd if the description has them, starts
	the cluster, and prints an example of a fencing device for each node that has none. It does only what is missing.

*check*
	Tells all that is wrong with the files, in MMM's words where MMM refused, and then what MMM took though no
	cluster works with it: addresses that are none or are used twice, masters that do not name each other, hosts
	and numbers that are none. A directory stands for all of MMM's files in it, those of other clusters and of the
	tools, too. Warnings tell what is not used here, and what stands in its place.

*pcs*, *crmsh*, *cib*
	Prints the cluster of the files: as commands of *pcs*, as lines of *crm configure*, or as the configuration
	section of the CIB. The first two are for a cluster without these resources. Passwords are in none of them.

*haproxy*
	Prints a whole haproxy.cfg: one port that leads to the writer, and one for reads. It asks *mmm_health*(8) on each host.

	*--bind* _ADDRESS_
		Where HAProxy listens. When not given: all addresses.

	*--writer-port*, *--reader-port*, *--health-port* _PORT_
		3306 and 3307 of HAProxy, and 8008 of the hosts, when not given.

*diff*
	Tells what would change in the running cluster: a line for each change, with "+" for what would be new, "-" for
	what would go, and "~" for a new value. Lines of "stays:" name what is left alone though the files do not have
	it. What the files say nothing of (other parameters, times of operations, other resources) is not looked at.

*apply*
	Shows the same, asks, and makes all the changes in one transaction. Again, it says that there is nothing to do.
	It refuses without quorum, when a host of the files is no node and cannot become one, when there is no
	fencing device, when a watchdog's sbd does not run or its time-outs do not fit, and when servers that are to become a cluster's hold different data. Servers that run already are stopped by the cluster, and started as the agent does it.

	A host that the description has gained joins: *apply* makes it a node, by the description's cluster_password, and
	replaces its data with *mmm_clone*(8). It needs *mmm_config host* and a fencing device first. A host that the
	description has lost is stopped and taken out of the cluster, and keeps its data. That is refused for the writer, for
	this host, and for the last replica with durability=lossless. No other server restarts. After an interruption,
	*apply* goes on where it was.

	*--yes*
		Does not ask. Without a terminal nothing is applied but with this.

	*--fencing-later*
		Applies also without a fencing device. Pacemaker starts nothing before there is one.

*credentials*
	Writes the passwords of agent and replication into the option file that every host needs for itself, usually
	/etc/mmm-ha/credentials.cnf. It is replaced at once, with mode 600; its directory is made when missing.

	*--output* _FILE_
		The file; it has to be given.

*grants*
	Prints the SQL that makes the accounts of the agent, of replication and of monitoring with the least privileges that
	do, in the words of one series of servers. Put quoted passwords of your own in place of the marks in
	angle brackets, and run it on every host; it keeps itself out of the binary log.

	*--server* _SERIES_
		mysql-5.6, mysql-5.7, mysql-8.0, mysql-8.4, mysql-9.7, mariadb-10.5, mariadb-10.11, mariadb-11.8 or
		mariadb-12.0.

	*--agent-user* _NAME_, *--replication-user* _NAME_
		The accounts' names, as the parameters of *ocf:mmm:mysql* have them. When not given: mmm_agent and
		mmm_replication.

	*--monitor-user* _NAME_
		Also an account that only looks, for *mmm_agentx*(8) and *mmm_metrics*(8), usually mmm_monitor.

	*--from* _NETWORK_
		From where they log in, as accounts have it: _192.168.0.%_. When not given: from everywhere.

	*--existing*
		The accounts for the network are there, as MMM's are: they only get the privileges they lack.

	*--table*
		Prints instead which privilege is needed for what, in every series, as Markdown.

*directives*
	Prints what becomes of each directive of MMM's files, as Markdown.

*variables*
	Prints which server variables matter to a cluster, and why, as Markdown.

*help*
	Shows all commands and options.

# WHAT BECOMES OF THE FILES

[[ *In MMM's files*
:[ *In the cluster*
|  hosts
:  nodes of the same names; their addresses in the parameter host_map
|  mode master, hosts of the writer's role
:  parameter masters
|  active_master_role
:  an address with the promoted server
|  other exclusive roles
:  an address on a host that is ONLINE, which it does not leave without need
|  balanced roles
:  a clone of addresses, spread over the hosts that are ONLINE
|  hosts of a role
:  constraints mmm-hosts-ROLE-HOST that keep it off all other hosts
|  prefer
:  a constraint mmm-prefer-ROLE
|  users, ports, times and counts
:  parameters of *ocf:mmm:mysql*
|  passwords
:  the file of *credentials*
|  everything else
:  a warning that says what stands in its place

Where the files are silent, MMM's default counts for auto_set_online (0: hosts that come back wait for *mmm_control
set_online*), and the agent's for all else.

# EXIT STATUS

[[ *0*
:[ done; *diff*: there is no difference
|  *1*
:  it could not be done, or the files are wrong; a line each on standard error says why
|  *2*
:  the command line makes no sense
|  *3*
:  *diff*: there is a difference

# FILES

/etc/mmm_\*.conf, /etc/mmm/mmm_\*.conf, /etc/mysql-mmm/mmm_\*.conf

# EXAMPLE

Three new hosts, as docs/installation.md has it:

```
# mmm_config new --masters M1=192.168.0.65,M2=192.168.0.66 --slaves slave1=192.168.0.67 --writer 192.168.0.70
# mmm_config host          # on each host, with the same /etc/mmm-ha/cluster.conf
# mmm_config cluster       # on one
# mmm_config apply
```

Hosts of MySQL-MMM:

```
# mmm_config check /etc/mysql-mmm
# mmm_config credentials --output /etc/mmm-ha/credentials.cnf       # on each host
# mmm_config apply                                                  # on one
```

# SEE ALSO

*mmm_control*(8), *mmm_health*(8), *ocf_mmm_mysql*(7), *ocf_mmm_vip*(7), *pcs*(8), *crm*(8)
