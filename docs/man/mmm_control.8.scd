mmm_control(8) "mmm-ha" "Cluster administration"

# NAME

mmm_control - show and control a MySQL or MariaDB cluster of mmm-ha

# SYNOPSIS

*mmm_control* [*--strict*] [@_name_] _command_ [_argument_...]++
*mmm_control* --version

# DESCRIPTION

*mmm_control* extends MySQL-MMM's program of that name; docs/migration.md lists the differences in its
output. Like MMM, it calls the primary the _writer_. It works on
every node of a Pacemaker cluster that runs the resource agents *ocf:mmm:mysql* and *ocf:mmm:vip*. It keeps no state:
it reads the cluster's configuration and status, and acts through Pacemaker. Root and the group haclient may use it;
docs/privileges.md says which commands need root.

A host is a node on which the database may run; remote and guest nodes do not count. A role is a resource of type *ocf:mmm:vip*: exclusive
(the writer) when it is a primitive, balanced (readers) when it is a clone. Its hosts are those that no -INFINITY constraint excludes.

docs/mysql.md explains the host states, the modes, a preferred host, and the steps of a switchover.

@_name_ chooses the database resource where a cluster has several: the id of the primitive or of its
clone. The name of the cluster itself is accepted as well. A role that is tied to no database is shown with each.

The package bash-completion completes commands and their arguments.

# COMMANDS

## Showing the cluster

*help* [_command_], [_command_] *--help*
	Lists the commands, or explains the options of one command, with an example. A mistyped command
	is answered with the nearest one.

*status* [*--json*] [*--watch* [_seconds_]]
	Says whether all is well and whether a failover would work now, and how long it would take. Then lists each host with its role,
	state, replication source and lag, and the warnings; docs/troubleshooting.md explains the output. *--watch* refreshes the view
	each second, or each _seconds_.

	The forecast has the limits of *plan lose*. *status* warns of an old backup only where backups are set up, and can say OK
	although the last comparison is old or missing. MAINTENANCE becomes a warning when an action fails, a start takes ten
	minutes, or the server has been down for an hour.

*status* *--check*
	Answers as a plugin of Nagios or Icinga: one line, and the exit status 0 (OK), 1 (WARNING), 2 (CRITICAL) or 3 (UNKNOWN).
	Run it as root. So that a switchover raises no alarm, it checks again for up to 5 s before it reports a problem.

*why* [*--json*] [_host_]
	Lists each problem with its cause and the next step, and its effects below it, then advice, then the primary and the failover
	candidate. With _host_ the other hosts are left out. Long lines are wrapped on a terminal only.

*show* [*--json*|*--watch* [_seconds_]]
	One line per host: name, address, master or slave, state, and its roles. Warnings come first, in lines that
	begin with "# Warning:". A lost host keeps its roles until it is fenced, because it may still use its addresses.
	*--watch* checks each second, or each _seconds_, and prints the list whenever it has changed.

*checks* [*--json*] [_host_|all [_check_|all]]
	The results of the checks _ping_, _mysql_, _rep_threads_ and _rep_backlog_ on one host or all of
	them, with the time each has last changed. An unknown time is printed as the first second of 1970.

*ping* [*--json*]
	Says whether the cluster answers.

*history* [*--last* _n_] [*--json*]
	The switchovers and failovers that this node has recorded, newest last: when, from where to where, at whose
	request, how long nobody could write, what may be missing. Needs no cluster.

	The column _Loss_ says "possible" until the old primary has returned, and "accepted" after *promote --accept-loss*.
	_Interruption_ is the time from when the old primary became read-only or failed, until the new primary could commit. Clients
	wait a little longer, for the writer VIP. For a lost host it begins when the cluster last heard from that host, and a line
	below gives its parts (_outage_ in JSON).

	Each node keeps its last 1000 entries, without those of the time when it was outside the cluster. A promotion that fails, or
	whose primary fails within seconds, may be missing; numbers may then be skipped or repeated.

*history* [*--json*] _number_
	One incident, step by step: what failed and who saw it, the fencing, each refusal, the commands of *mmm_control*, the
	promotion, and the old primary's return. The number after the last one shows what has happened since, as while there is no
	primary. The times are those of each host's clock. Commands of *pcs* are not listed, and neither is what a host could not
	report before it was lost.

*report* [*--hours* _n_] [*--json*] [_file_]
	Writes a tar archive for a bug report: versions, configuration, states, history, the preflight, and the last 6 or _n_ hours of
	this host's logs, at most 32 MiB of each. Its missing.txt names what could not be read. Run it as root on each host that was
	involved; it needs no cluster. An existing file is not replaced.

	Of /etc/mmm-ha it includes only cluster.conf. In that file, MySQL-MMM's files, corosync.conf, the CIB and the server's options,
	comments are left out, and each value that is not known to be harmless becomes "[removed]". The logs are stripped of these values, the values in the
	other files in /etc/mmm-ha, the paths of URLs, and the rest of each line after a word like "password" or "IDENTIFIED BY".
	Each message of the server's log ends where a row or a statement begins. Names of hosts, accounts and tables remain, and so do
	addresses and whatever your own programs have written into Pacemaker's log.

## Planned work

*switchover* [*--now*] [*--cold*] [*--json*] [_host_]
	Makes _host_ the primary, or the master that a failover would choose. While that host catches up, the command waits and
	clients keep writing. It then waits for the first commit, and prints for how long writes have paused.
	It refuses, says why, and changes nothing, when:

	- the cluster cannot move the role, as in PASSIVE mode or without quorum;
	- the target is not ONLINE, lags by more than _max_backlog_ seconds, has different data, or could not serve the clients or
	  the other hosts;
	- a client has been writing (DDL too) or holding table locks for more than _max_kill_retries_ seconds, so that the
	  switchover would kill its session;
	- commits wait for a replica and none is connected, or the target's promotion would be refused.

	*--cold*, also in *move_role*, *set_offline*, *restart* and *drill*, skips warming the next primary's buffer pool.

	*--now* skips the checks of the servers, and the warming. The new primary still applies all of the old primary's transactions
	first; if it cannot, the parameter _durability_ decides whether it is promoted. A primary that does not let the agent in is
	killed, as in a failover; with durability=available that can lose its last commits.

	Switch over before *pcs node standby* on the primary's host, or clients also wait for the server's shutdown.

*move_role* [*--now*|*--force*] [*--cold*] _role_ _host_
	Moves an exclusive role to a host, or takes a balanced role off it. For the role writer this is *switchover* in MMM's words,
	with the same refusals. The command waits until the cluster has done it, or reports why it has not and who has the role now.
	It leaves no constraint behind, and removes one that *pcs resource move* has left for the role.

	*--force* moves the writer role to a host in REPLICATION_FAIL or REPLICATION_DELAY, and to no other. It skips what *--now*
	skips, and accepts no data loss.

	An exclusive role other than writer needs _resource-stickiness_ above 0 to remain on its new host. A reader VIP that you
	moved off a host may return when the cluster balances the addresses.

*restart* [*--pause*] [*--empty-memory-tables*] [*--json*] _host_|*--all* [*--pending*]
	Restarts the server of one host, or of all: slaves first, each caught up before the next. The writer role is moved away first,
	once, and does not move back. *--pending* leaves out the servers on which no setting waits for a restart; *why* lists these
	settings. *--pause* waits for Enter at each stopped host; without an answer the server stays stopped.

	It first shows which settings will change, including (except on MySQL before 8.0) those made by SET GLOBAL. To keep the
	shutdown short, each server writes its changed pages before its stop; for that time *restart* changes
	_innodb_max_dirty_pages_pct_, _innodb_max_dirty_pages_pct_lwm_ and _innodb_io_capacity_. Each node is put into Pacemaker's
	standby, which also moves its other resources away, and is then set online, even with auto_set_online=0.

	It refuses, and says why, if the cluster could not do without the server, or the server would not return. Examples are the
	last replica that acknowledges with durability=lossless, a primary that is on its preferred host, and option files that the
	server cannot read. It also refuses while replication needs what the server has only in its memory: temporary tables of
	sessions that log statements, and rows of MEMORY tables that the cluster cannot refill. If your _init_file_ fills those tables again, add
	*--empty-memory-tables*. *--all* needs all hosts ONLINE. Without a primary it restarts only a host that you name, and that
	has applied all that it has received.

	It ends at the first host that does not return. *After that or an interruption, run the same command again*, on any node;
	within a day, *--all* skips the hosts that are done. After Ctrl-C the stopped server starts again, except at the prompt of
	*--pause*. After kill -9 its node stays in standby, or its server keeps the three InnoDB settings, until you continue.

*set_offline* _host_, *set_online* _host_
	*set_offline* takes a host's roles away and stops its replication; the server keeps running. This survives restarts.
	*set_online* puts the host back into service, and also ends AWAITING_RECOVERY, but only once: if the host is in that state
	again later, repeat it. It does not undo *pcs node standby* or *pcs resource ban*.
	Both wait for the new state, or report why it was not reached. After a time-out the request stays in effect.

*mode* [*--json*]
	Prints ACTIVE, MANUAL, WAIT or PASSIVE.

*set_active*, *set_manual*, *set_passive*
	Switch the mode: to automatic failover; to a primary that stays where it is, also when it fails; or to a cluster that changes
	nothing. *set_passive* makes only the database and the roles unmanaged. If a command was killed, run it again.

*set_ip* _ip_ _host_
	In PASSIVE only: chooses the host for the exclusive role with this address. *set_active* and
	*set_manual* move it there, and end PASSIVE even if the move is refused. A reader VIP cannot be placed.

## Forecasts and drills

*plan move_role* [*--json*] _role_ _host_
	What *move_role* would do, step by step, and what would prevent it. Changes nothing. If the host needs more than a
	second to catch up, the clients' wait is only an estimate.

*plan lose* [*--json*] [_host_ [_host_]]
	What would happen if these hosts died now and stayed down; without a name, each in turn. Reports whether there
	would be quorum, which host would be promoted, whether that host could verify that it has all confirmed
	commits, what could be lost, and how long writes would stop. Changes nothing. The outcome is one of:

	- _survives_: writes continue, and no confirmed commit is lost.
	- _loses_: writes continue, but the last commits may be on the lost hosts only.
	- _stops_: writes stop; the lines "because:" give the causes.
	- _unknown_: something could not be checked or foreseen, such as a quorum that _auto_tie_breaker_ would decide.

	The failover time is an estimate from the replication backlog and the configured time-outs. The command does not test the
	fencing devices, and does not notice a broken network link between two other hosts.

*drill* [*--kill*|*--fence*] [*--account* _file_] [*--yes*] [*--json*]
	Switches over to the next master and back, while a test client writes through the writer VIP. *Your clients lose their
	connections twice.* Prints the date, the time without writes, the writes lost and the failed requests, also to syslog. Asks
	first, unless *--yes* is given, and refuses when the forecast of *plan lose* for the primary is not _survives_. It stops after
	a lost write or a failed step.

	*--kill*, run on the primary's host, kills its server in place of the first switchover. *--fence*, run on another host, has
	the primary's host rebooted by the cluster's fencing, so the cluster services must start at boot. Lease fencing restarts
	only the server. Both count towards the old primary's _flap_count_.

	The test client writes 50 rows a second into the table mmm_drill, which it drops at the end.
	It reconnects at once, so an application that waits on its old connections sees a longer interruption.

## Checking and rescuing data

*compare* [*--json*] [*--auto*] [*--tables* _list_] [*--login* _file_] [_host_...]
	Compares the table definitions, rows and prepared XA transactions of these hosts, or of all replicas, with the primary's, while
	clients write. A standby cluster is compared with its source. Run it as root on any host. It says "OK:" only if everything was
	compared and is equal, and "UNKNOWN:" if something was left out.

	_list_ names schemas (db) and tables (db.table), separated by commas. The rows are read with the agent's account, or with the
	one in the group [client] of _file_, which needs SELECT, SHOW VIEW, TRIGGER, EVENT and LOCK TABLES on \*.\*.
	*--auto* reads only the tables in doubt, with pauses; a lossless cluster runs that by itself for a host whose data is in doubt.
	With durability=available, *why* warns until you have compared.

	- *Load.* It writes nothing, reads in short chunks, and lets the replicas catch up in between.
	- *Locks.* A row that seems to differ is locked on the primary for about a second at most; so is the whole table, if it has
	  no key or is not InnoDB.
	- *Prepared XA transactions* are compared only if the account may list them, which on MySQL 8 needs XA_RECOVER_ADMIN.
	  Without that, *compare* says so only for a host whose XA transactions are in doubt.
	- *Not compared:* a host whose replication is delayed, stopped, or has not gained on the primary for five minutes; a large
	  table without a key, if reading it would keep clients waiting; the rest of a table after
	  10,000 differing rows; the schema mysql, and so the accounts.
	- *Between major versions* it ignores column defaults, check constraints, partitions, the text of views, and ".0" in MySQL's
	  JSON numbers.
	- *A quarantined host*, or one whose SQL thread has stopped with an error, is compared only if you name it. The primary's
	  later changes then show as differences too.

	A host whose data differs serves no readers and is not promoted; with durability=available it is the last choice. Rebuild it,
	or fix the tables and compare again. If a difference is intended, remove the verdict with
	*pcs node attribute HOST mmm-compared-RESOURCE=*, and leave that table out by *--tables* from then on.

*quarantine* [*--sql*|*--json*] [*--login* _file_] [*--with-kept*] [*--show-passwords*] _host_
	On a host that is quarantined, or whose crash recovery has rolled transactions back: lists the transactions that the primary
	lacks, by time, table and key. Each is compared with the primary's rows, and gets a verdict:

	- _free_: it can be repeated on the primary. Its rows are unchanged there, and it violates no unique or foreign key. Your
	  application's rules, and rows that the transaction only read, are not checked.
	- _same_: the primary already has its result.
	- _conflict_: it collides with the primary's rows, or depends on an earlier transaction that is _conflict_ or _unknown_.
	- _unknown_: check it by hand. The primary's rows could not be read, or the transaction involves: DDL or statement-based
	  logging; a table with triggers, without a key, or not in InnoDB; a row that foreign keys reference; a compressed or partial
	  row image; a type like UUID.

	*--sql* prints SQL for the free transactions, *and never applies it*. Read it, and run it on the primary, without the mysql
	client's option *--force*. If a row has changed meanwhile, the client stops without committing that transaction. The output of
	*--sql* and *--json* has the rows as they are, secrets included. Statements are cut where a password may follow, unless
	*--show-passwords* is given.

	The list includes transactions that crash recovery or an earlier rebuild has removed. These are _unknown_ unless you add
	*--with-kept*, because their clients may have got an error. If the list is incomplete, the command says why and fails.
	*compare* _host_ also finds changed rows that are in no binary log.

	The command needs GTIDs, an unencrypted binary log, and a primary. Transactions beyond the first 64 MiB are _unknown_. It logs
	in as root, with /root/.my.cnf. The group [client] of _file_ names another account for the primary, which needs SELECT, and
	TRIGGER to see triggers that only the primary has.

*quarantine --end* [*--json*] _host_
	On a quarantined host, while no primary can be running: ends the quarantine, so that the host may be promoted. Its promotion
	can still be refused afterwards.

*promote* [*--json*] _host_
	Prints why the promotion of the host is refused. Changes nothing.

	To move a data directory without causing a refusal, shut the server down cleanly and copy the binary logs too. They must not be
	encrypted.

*promote --accept-loss* _host_
	Overrides a refused promotion. The transactions that the refusal names are lost. Prints the refusal, makes the cluster try
	again, and waits. It needs quorum and a master whose server runs, and refuses while there is a primary, or a lost primary that
	is not fenced. It never promotes a host while another one is writable.

	Your acceptance is valid for one attempt at promotion, and for 15 minutes at most. The history and syslog record who gave it.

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
	findings (subject, cause, next, is_problem, code, level, host, command, command_host). command is the program and
	the arguments of the command that a problem's next step advises, or null if no single command can be run as
	given. The next step may ask for something else to be done first. command_host is the host on which that command
	must run, or null for any host.

*plan move_role*
	role, from, to, outcome, steps (host, step), objections, waits_for, possible_loss, not_known and versions.
	The outcome is moves, waits (for the host to catch up), refused, stays (nothing to move) or unknown (the
	servers were not asked).

*plan lose*
	forecasts (lost, outcome, writer_before, writer, quorum, fenced, proof, proof_reasons, could_be_lost,
	without_writes_ms, not_measured, objections, warnings). proof is the check that the new primary has all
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
	Seconds for which a switchover waits for the next primary to warm its buffer pool; 0 is *--cold*.
	Default: 300.

*MMM_STRICT*
	1: as with *--strict*.

*NO_COLOR*
	1: *status* uses no colour.

# FILES

_/var/lib/mmm-ha/mysql-RESOURCE.history_
	The history of switchovers and failovers, one line an entry, kept by the agent of each node.

_/etc/mmm-ha/credentials.cnf_
	The agent's passwords, which *move_role* and *plan* also use; see _credentials_ in *ocf_mmm_mysql*(7).

_/etc/mmm-ha/drill.cnf_
	The account of the drill's test client, mode 600: [client] with user, password and database, perhaps
	host, port, ssl-ca, ssl-cert and ssl-key. docs/runbooks.md has its privileges.

# EXAMPLE

In a script:

```
mmm_control --strict move_role writer M2 || exit 1
```

# SEE ALSO

*ocf_mmm_mysql*(7), *ocf_mmm_vip*(7), *crm_mon*(8), *pcs*(8)
