mmm_control(8) "mmm-ha" "Cluster administration"

# NAME

mmm_control - show and move the roles of a MySQL master-master cluster

# SYNOPSIS

*mmm_control* [*--strict*] [@_name_] _command_ [_argument_...]++
*mmm_control* --version

# DESCRIPTION

*mmm_control* has the commands of MySQL-MMM's program of that name, and more commands. Its output is MMM's, except as
docs/migration.md lists. Like MMM, it calls the primary the _writer_. It works on
every node of a Pacemaker cluster that runs the resource agents *ocf:mmm:mysql* and *ocf:mmm:vip*. It keeps no state:
it reads the cluster's configuration and status, and acts through Pacemaker.

A host is a node on which the database may run; remote and guest nodes do not count. A role is a resource of type *ocf:mmm:vip*: exclusive
(the writer) when it is a primitive, balanced (readers) when it is a clone. Its hosts are those that no -INFINITY constraint excludes.

docs/mmm_control.md has the rules by which commands refuse, and their limits; docs/mysql.md explains the host states.

@_name_ chooses the database resource where a cluster has several: the id of the primitive or of its
clone. The name of the cluster itself is accepted as well. A role that is tied to no database is shown with each.

With the package bash-completion, Tab completes commands, hosts, roles, addresses and checks.

# COMMANDS

*help* [_command_], [_command_] *--help*
	Lists the commands, or explains the options of one command, with an example. A mistyped command
	is answered with the nearest one.

*status* [*--json*] [*--watch* [_seconds_]]
	Says whether all is well and whether a failover would work now, and how long it would take. Then lists each host with its role,
	state, replication source and lag, and the warnings. *--watch* refreshes the view each second, or
	each _seconds_.

*status* *--check*
	Answers as a plugin of Nagios or Icinga: one line, and the exit status 0 (OK), 1 (WARNING), 2 (CRITICAL) or 3 (UNKNOWN).
	Run it as root. So that a switchover raises no alarm, it checks again for up to 5 s before it reports a problem.

*ping* [*--json*]
	Says whether the cluster answers.

*show*
	One line per host: name, address, master or slave, state, and its roles. Warnings come first, in lines that
	begin with "# Warning:". A lost host keeps its roles until it is fenced, because it may still use its addresses.

*checks* [_host_|all [_check_|all]]
	The results of the checks _ping_, _mysql_, _rep_threads_ and _rep_backlog_ on one host or all of
	them, with the time each has last changed. An unknown time is printed as the first second of 1970.

*show --json*, *checks --json* [_host_|all [_check_|all]]
	The same as one line of JSON.

*show --watch* [_seconds_]
	Prints *show* again whenever it has changed, until Ctrl-C. Checks each second, or each _seconds_.

*mode* [*--json*]
	_ACTIVE_: automatic failover. _MANUAL_: the writer stays where it is, also when it fails. _WAIT_: a master waits for the
	other one. _PASSIVE_: Pacemaker leaves the database and the roles alone.

*set_active*, *set_manual*, *set_passive*
	Switch the mode. *set_passive* makes only the database and the roles unmanaged. If a command was killed, run it again.

*set_offline* _host_, *set_online* _host_
	*set_offline* takes a host's roles away and stops its replication; the server keeps running. This
	outlasts restarts. *set_online* puts the host back into service, and also ends AWAITING_RECOVERY. Both
	wait for the new state, or report why it was not reached.

*set_ip* _ip_ _host_
	In PASSIVE only: chooses the host for the exclusive role with this address. *set_active* and
	*set_manual* move it there, and end PASSIVE even if the move is refused. A reader's address cannot be placed.

*move_role* _role_ _host_
	Moves an exclusive role to a host, or takes a balanced role off it. The command waits until the
	cluster has done it, or reports why it has not and who has the role now. It refuses at once what
	cannot succeed or would harm, and then leaves the old writer alone. No constraint is left behind.

*move_role --now* _role_ _host_
	The same without asking the servers, and without warming.

*move_role --cold* _role_ _host_
	Does not wait for the next writer to load the pages that the writer has in its buffer pool.
	*set_offline*, *restart* and *drill* have this option too.

*move_role --force* _role_ _host_
	Moves the writer to a host in REPLICATION_FAIL or REPLICATION_DELAY. This accepts no data loss.

*switchover* [*--now*] [*--cold*] [*--json*] [_host_]
	Makes _host_ the writer, or the master that a failover would choose, as *move_role* does. Waits for its first
	commit, and prints for how long writes have paused. With *--now* a writer that does not let the agent in is killed,
	as in a failover; with durability=available that can lose its last commits.

*why* [*--json*] [_host_]
	Lists each problem with its cause and the next step, and its effects below it, then advice, then the writer and the failover
	candidate. With _host_ the other hosts are left out. Long lines are wrapped on a terminal only.

*plan move_role* [*--json*] _role_ _host_
	What *move_role* would do, step by step, and what would prevent it. Changes nothing. If the host needs more than a
	second to catch up, the clients' wait is only an estimate.

*plan lose* [*--json*] [_host_ [_host_]]
	What would happen if these hosts died now; without a name, each in turn. Reports whether there
	would be quorum, which host would be promoted, whether that host could verify that it has all confirmed
	commits, what could be lost, and how long writes would stop. Changes nothing.

*drill* [*--kill*|*--fence*] [*--account* _file_] [*--yes*] [*--json*]
	Moves the writer to the next master and back, while a test client writes through the writer's address.
	Prints the date, the time without writes, the writes lost and the failed requests. Asks first, unless *--yes* is given,
	and refuses when the forecast of *plan lose* for the writer is not _survives_.

	*--kill*, typed on the writer's host, kills its server in place of the first move. *--fence*, typed
	on another host, has the writer's host rebooted by the cluster's fencing.

*history* [*--last* _n_] [*--json*]
	The writer moves that this node has recorded, newest last: when, from where to where, at whose
	request, how long nobody could write, what may be missing. Needs no cluster.

*history* [*--json*] _number_
	One of these moves, a line for each moment: the failure, fencing, refusals, operators' orders, the promotion, and
	the old writer's return. The number after the last one tells what has happened since.

*restart* [*--pause*] [*--empty-memory-tables*] [*--json*] _host_|*--all* [*--pending*]
	Restarts the server of one host, or of all: slaves first, each caught up before the next. *--pending* leaves
	out the servers on which no setting waits for a restart.
	The writer role is moved away first, and each server writes its changed pages before its stop. Ends at the first host that does not return; run it again to
	continue. *--pause* waits for Enter at each stopped host; without an answer the server stays
	stopped. MEMORY tables that have rows need *--empty-memory-tables*. *why* shows which settings wait for a restart.

*quarantine* [*--sql*|*--json*] [*--login* _file_] [*--with-kept*] [*--show-passwords*] _host_
	On a host that is quarantined, or has rolled transactions back: lists the transactions that the writer lacks, by time, table and key. Each is
	compared with the writer's rows, and marked _free_, _same_, _conflict_ or _unknown_. The rows are read with the
	account in the group [client] of _file_, or else as root. *--sql* prints the free ones. Nothing is applied.
	*--with-kept* also checks the saved copies of transactions that were rolled back or discarded earlier.
	Statements are cut where a password may follow, unless *--show-passwords* is given.

*quarantine --end* [*--json*] _host_
	On a quarantined host, while there is no writer: ends the quarantine, so that it may be promoted.

*compare* [*--json*] [*--auto*] [*--tables* _list_] [*--login* _file_] [_host_...]
	Compares the data of these hosts, or of all replicas, with the writer's, while clients write. A standby
	cluster is compared with its source. No data is changed. _list_ names schemas (db) and tables (db.table),
	separated by commas. The rows are read with the account in the group [client] of _file_, or else with the
	agent's. *--auto* is how the cluster compares a host whose data is in doubt: it reads only the tables in
	doubt, with pauses.

*report* [*--hours* _n_] [*--json*] [_file_]
	Writes a tar archive for a bug report: versions, configuration, states, history, the preflight, and
	the last 6 or _n_ hours of this host's logs, without passwords and without the values of rows. Needs root, and no cluster. An existing
	file is not replaced.

*promote* [*--json*] _host_
	Prints why the promotion of the host is refused. Changes nothing.

*promote --accept-loss* _host_
	Overrides a refused promotion when there is no writer. The transactions that the refusal names are
	lost. Prints the refusal, makes the cluster try again, waits, and writes a line to syslog. Never promotes
	a host while another one is writable.

# JSON

Times are seconds since the epoch. An unknown value is null. The keys are:

*status*
	level, verdict, taken_at, reachable, resource, mode, writer, standby_of, failover (outcome, to,
	without_writes_ms), quorate,
	votes (present, expected, needed, device, device_votes), fencing, backup_age_seconds, warnings (as the
	findings of *why*) and hosts. Each host has name, address, level, role, state, reason, quarantined, running,
	answers, source, replicating, lag_seconds, acknowledging, version, pending_restart, addresses and comparison.

*show*
	mode, cause, warnings, hosts (name, address, mode, state, reason, since, reachable, roles) and roles (name,
	mode, addresses with their hosts, preferred_host, set_host). A standby also has standby (source, and
	lag_seconds by host). A refusal is printed as without *--json*.

*checks*
	checks (host, check, ok, since, message).

*why*
	findings (subject, cause, next, is_problem, code, level, host).

*plan move_role*
	role, from, to, outcome, steps (host, step), objections, waits_for, possible_loss, not_known and versions.
	The outcome is moves, waits (for the host to catch up), refused, stays (nothing to move) or unknown (the
	servers were not asked).

*plan lose*
	forecasts (lost, outcome, writer_before, writer, quorum, fenced, proof, proof_reasons, could_be_lost,
	without_writes_ms, not_measured, objections, warnings). proof is the check that the new writer has all
	confirmed commits: holds, has_gaps, refused, not_needed or unknown.

*drill*
	passed, time, way, acknowledged, failed_requests, lost, steps (step, from, to, without_writes_ms, lost), writer and problems.

*history*
	moves and losses; rebuilds, if the cluster has made any; with a number also events (time_ms, host, text).

*switchover*
	writer, from and interruption_ms (null if no commit was seen).

*restart*
	restarted, restarted_before, left, paused (a host, or null) and writer.

*compare*
	reference, result (equal, differs, incomplete; or failed, with text), time, seconds, warnings and hosts.
	Each host has host, result, quarantined, tables, rows, not_compared (kind, schema, name, reason) and
	differences (kind, schema, name, text, and ranges with fault, first, last, rows).

*quarantine*
	host, writer, warnings, session (the statement that the SQL needs first) and transactions (gtid, time,
	kept_in, verdict, reason, statements, rows). Each row has change, schema, table, key and sql, and session
	if its statement needs another sql_mode.

*report*
	archive, files and missing.

*promote*
	host, writer, refusal and message.

# A PREFERRED HOST

MMM's _prefer_ is a location constraint with the id mmm-prefer-_role_, for the writer:

```
pcs constraint location mysql-clone rule constraint-id=mmm-prefer-writer role=Promoted \
    score=550 '#uname' eq M1 and mmm-state-mysql eq ONLINE
```

# EXIT STATUS

The commands that MySQL-MMM lacks exit with 0 only if they have succeeded and found no fault, with 2 for wrong usage, and otherwise with 1.
So *status* and *compare* exit with 1 unless their result is OK, *why* if it lists a problem, *plan lose* unless its outcome is _survives_,
*plan move_role* unless the move would work, *quarantine* if its list is incomplete, and *drill* unless it has passed.

MMM's own commands (*show*, *checks*, *mode*, *ping*, *help*, *move_role*, and those that begin with *set\_*) exit as in MMM: with 0 whenever there is a reply,
even one that begins with "ERROR:". With *--strict*, or MMM_STRICT=1 in the environment, they exit like the others.

Every command exits with 1 when the cluster does not answer, or the database resource or its history is not found; with 128 and the number of the signal when
it was interrupted while it waited or watched; and with 255 if none is given.

Replies go to standard output, even those with "ERROR:"; all else goes to standard error.

# ENVIRONMENT

*MMM_MOVE_TIMEOUT*
	Seconds for which a command waits for its effect. Default: 60.

*MMM_RESTART_TIMEOUT*
	Seconds for which *restart* waits for a host that makes no progress in its stop, its start or
	catching up. Default: 600.

*MMM_WARM_TIMEOUT*
	Seconds for which a switchover waits for the next writer to fill its buffer pool; 0 is *--cold*.
	Default: 300.

*MMM_STRICT*
	1: as with *--strict*.

*NO_COLOR*
	1: *status* uses no colour.

# FILES

_/var/lib/mmm-ha/mysql-RESOURCE.history_
	The history of writer moves, one line an entry, kept by the agent of each node.

_/etc/mmm-ha/credentials.cnf_
	Passwords with which *move_role* and *plan* ask the servers, as the agent does; see the parameter
	credentials of *ocf_mmm_mysql*(7).

_/etc/mmm-ha/drill.cnf_
	The account of the drill's test client, mode 600: [client] with user, password and database, perhaps
	host, port, ssl-ca, ssl-cert and ssl-key. docs/mmm_control.md has its privileges.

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
