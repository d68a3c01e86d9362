mmm_control(8) "mmm-ha" "Cluster administration"

# NAME

mmm_control - show and move the roles of a MySQL master-master cluster

# SYNOPSIS

*mmm_control* [*--strict*] [@_name_] _command_ [_argument_...]++
*mmm_control* --version

# DESCRIPTION

*mmm_control* speaks as the command of that name in MySQL-MMM does, to the byte where scripts may
look at it, and works on every node of a Pacemaker cluster that runs the resource agents
*ocf:mmm:mysql* and *ocf:mmm:vip*. It keeps nothing itself: it reads the cluster's configuration and
status, and acts by telling Pacemaker.

A host is a node on which the database may run. A role is a resource of type *ocf:mmm:vip*: exclusive
(the writer) when it is a primitive, balanced (readers) when it is a clone.

@_name_ chooses the database resource where a cluster has several: the id of the primitive or of its
clone. The name of the cluster itself is accepted as well.

# COMMANDS

*help* [_command_], [_command_] *--help*
	Lists the commands, or explains the options of one command, with an example. A mistyped command
	is answered with the nearest one.

*status* [*--json*] [*--watch* [_seconds_]]
	Says whether all is well and whether a failover would work now. Then lists each host with its role,
	state, replication source and lag, and the warnings. *--watch* refreshes the view each second, or
	each _seconds_.

*ping* [*--json*]
	Says whether the cluster answers.

*show*
	One line per host: name, address, master or slave, state, and the roles it has now. What an
	operator should know first stands above them, with "# Warning:" in front: no quorum, fencing
	switched off or without a device, addresses that no host has, a host that is not reachable, a resource that is
	blocked.

*checks* [_host_|all [_check_|all]]
	The results of the checks _ping_, _mysql_, _rep_threads_ and _rep_backlog_ on one host or all of
	them, with the time each has last changed.

*show --json*, *checks --json* [_host_|all [_check_|all]]
	The same as one line of JSON.

*show --watch* [_seconds_]
	Shows again whenever something has changed; looks each second, or each _seconds_. Ends by SIGINT.

*mode* [*--json*]
	_ACTIVE_; _MANUAL_: the writer stays where it is, also when it fails; _WAIT_: nobody is the writer
	yet, because a master waits for the other one; _PASSIVE_: Pacemaker leaves the database and the
	roles alone, because of *set_passive*, or because the cluster is in maintenance mode.

*set_active*, *set_manual*, *set_passive*
	Switch the mode. What is not ours is left alone: *set_passive* makes the database and the roles
	unmanaged, and *set_active* does not end maintenance mode of the whole cluster. Killed half-way, the
	same command does the rest.

*set_offline* _host_, *set_online* _host_
	Take a host out of the cluster, its server running on without roles and without replication, and
	give it back; *set_online* also ends AWAITING_RECOVERY. The order outlasts restarts. Both wait until
	it has been followed, or tell what is missing.

*set_ip* _ip_ _host_
	In PASSIVE only: says where the exclusive role with this address shall be. *set_active* and
	*set_manual* move it there.

*move_role* _role_ _host_
	Moves an exclusive role to a host, or takes a balanced role off it. The command waits until the
	cluster has done it, or tells why it has not and who has the role now. It refuses at once what
	cannot succeed, for instance a host whose state is not ONLINE. No constraint is left behind.

	Of the writer it is refused, too, when the host is more than max_backlog seconds behind, when a
	client's statement or transaction on the writer is older than max_kill_retries seconds, or when the
	host's agent would refuse the promotion. The old writer is not touched by a refusal.

	In ACTIVE it is refused as well while the role is on its preferred host. In MANUAL the writer is
	pinned to its new host.

*move_role --now* _role_ _host_
	The same without asking the servers.

*move_role --force* _role_ _host_
	The same for the writer and a host whose state is REPLICATION_FAIL or REPLICATION_DELAY. It forces
	no loss.

*why* [*--json*] [_host_]
	What the cluster would do now and why, or why it does not do what one expects: quorum, fencing,
	maintenance, who is the writer, who would be next, and for every other host why not. One line for
	each finding, with its cause and the next step; problems come first. Long lines are wrapped on a
	terminal only.

*plan move_role* [*--json*] _role_ _host_
	What *move_role* would do, step by step, and what speaks against it. Changes nothing.

*plan lose* [*--json*] [_host_ [_host_]]
	What would happen if these hosts died now; without a name, each in turn. Tells whether there
	would be quorum, whom Pacemaker's scheduler would promote, whether the agent's proof would hold,
	what could be lost, about how long writes would be away, and what to do. Changes nothing. With
	*--strict* it ends with 1 unless writes are known to go on without a loss.

*drill* [*--kill*|*--fence*] [*--account* _file_] [*--yes*] [*--json*]
	Moves the writer to the next master and back, while a probe writes through the writer's address.
	Prints the date, the time without writes and the writes lost. Asks first, unless *--yes* is given,
	and refuses when the forecast of *plan lose* for the writer is not good.

	*--kill*, typed on the writer's host, kills its server in place of the first move. *--fence*, typed
	on another host, has the writer's host rebooted by the cluster's fencing.

*history* [*--last* _n_] [*--json*]
	The writer moves that this node has recorded, newest last: when, from where to where, at whose
	request, how long nobody could write, what may be missing. Needs no cluster.

*restart* [*--pause*] [*--json*] _host_|*--all*
	Restarts the server of one host, or of all: slaves first, each back and caught up before the next.
	The writer is moved away before its turn. Ends at the first host that does not return; typed again,
	it goes on there. *--pause* waits for Enter at each stopped host; without an answer the server stays
	stopped. *why* tells which settings wait for a restart.

*quarantine* [*--sql*|*--json*] [*--login* _file_] [*--with-kept*] _host_
	On a quarantined host: the transactions that the writer lacks, by time, table and key, each _free_,
	_same_, _conflict_ or _unknown_ beside the writer's rows. These are read with the account in the
	group [client] of _file_, or else with root's. *--sql* prints the free ones. Nothing is applied.
	*--with-kept* also checks the saved copies of transactions that were rolled back or given up earlier.

*quarantine --end* [*--json*] _host_
	On a quarantined host, while there is no writer: ends the quarantine, so that it may be promoted.

*compare* [*--json*] [*--tables* _list_] [*--login* _file_] [_host_...]
	Compares the data of these hosts, or of all replicas, with the writer's, while clients write. A standby
	cluster is compared with its source. No data is changed. _list_ names schemas (db) and tables (db.table),
	separated by commas. The rows are read with the account in the group [client] of _file_, or else with the
	agent's. With *--strict* it ends with 1 unless the data is equal.

*report* [*--hours* _n_] [*--json*] [_file_]
	Writes a tar archive for a bug report: versions, configuration, states, history, the preflight, and
	the last 6 or _n_ hours of this host's logs, without passwords. Needs root, and no cluster.

*promote* [*--json*] _host_
	Prints why the promotion of the host is refused. Changes nothing.

*promote --accept-loss* _host_
	Overrides the refusal of a promotion when there is no writer: what the refusal names is given up.
	Prints it, has the cluster try again, waits, and leaves a line in the system's log. Never promotes
	a host while another one is open for writes.

# A PREFERRED HOST

MMM's _prefer_ is a location constraint with the id mmm-prefer-_role_, for the writer:

```
pcs constraint location mysql-clone rule constraint-id=mmm-prefer-writer role=Promoted \
    score=550 '#uname' eq M1 and mmm-state-mysql eq ONLINE
```

# HOST STATES

[[ *State*
:- *Meaning*
|  ONLINE
:  healthy; may have roles
|  REPLICATION_DELAY
:  its replication is further behind than max_backlog
|  REPLICATION_FAIL
:  its replication does not run
|  AWAITING_RECOVERY
:  it has to be looked at before it may have roles; the reason is in the attribute mmm-reason-_resource_
|  ADMIN_OFFLINE
:  taken out by an operator: *set_offline*, standby, or a ban of the database
|  HARD_OFFLINE
:  the host or its database server is down

# EXIT STATUS

As with MySQL-MMM, 0 whenever there is a reply, whatever it says: the first word of the reply is "OK:"
or "ERROR:". 1 when the cluster does not answer. 128 and the number of the signal when a command that
waits, or *--watch*, was interrupted. 255 without a command.

With *--strict*, or MMM_STRICT=1 in the environment, also 1 for a reply that begins with "ERROR:" or
"Error:", and 2 for an invalid command.

# ENVIRONMENT

*MMM_MOVE_TIMEOUT*
	Seconds for which a command waits for the cluster to follow; 60 when it is not set.

*MMM_RESTART_TIMEOUT*
	Seconds for which *restart* waits for a server to stop, and to be back; 600 when it is not set.

*MMM_STRICT*
	1: as with *--strict*.

# FILES

_/var/lib/mmm-ha/mysql-RESOURCE.history_
	The history of writer moves, one line an entry, kept by the agent of each node.

_/etc/mmm-ha/credentials.cnf_
	Passwords with which *move_role* and *plan* ask the servers, as the agent does; see the parameter
	credentials of *ocf_mmm_mysql*(7).

_/etc/mmm-ha/drill.cnf_
	The account of the drill's probe, mode 600: [client] with user, password and database, perhaps
	host, port, ssl-ca, ssl-cert and ssl-key. It needs CREATE, DROP, INSERT, SELECT and UPDATE on the
	table mmm_drill of that database.

# EXAMPLES

```
# mmm_control show
  M1(192.168.0.65) master/ONLINE. Roles: reader(192.168.0.72), writer(192.168.0.70)
  M2(192.168.0.66) master/ONLINE. Roles: reader(192.168.0.71)
  slave1(192.168.0.67) slave/ONLINE. Roles: reader(192.168.0.73)

# mmm_control move_role writer M2
OK: Role 'writer' has been moved from 'M1' to 'M2'. Now you can wait some time and check new roles info!
```

In a script:

```
mmm_control --strict move_role writer M2 || exit 1
```

# SEE ALSO

*ocf_mmm_mysql*(7), *ocf_mmm_vip*(7), *crm_mon*(8), *pcs*(8)
