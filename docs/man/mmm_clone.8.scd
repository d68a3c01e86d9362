mmm_clone(8) "mmm-ha" "Cluster administration"

# NAME

mmm_clone - give a host of the cluster the data of another one

# SYNOPSIS

*mmm_clone* [--from _HOST_] [--discard] [--limit-rate _RATE_] [--port _PORT_] [--database _NAME_] [--dry-run] [--json] _HOST_++
*mmm_clone* --help|--version

# DESCRIPTION

*mmm_clone* fills a host that is new, has lost its data, or is set apart with transactions that nobody else has. It is
typed on any node of the cluster. At the end _HOST_ replicates from the writer, and is ONLINE.

The writer and the other hosts go on meanwhile. The data is that of a slave if one is well, else that of the other
master, and the writer's only when there is nobody else. It is copied by the server's own tool (*mariadb-backup*(1),
MySQL's CLONE), or by xtrabackup; the plan names the way, and says so when the server of the other host has to stand still,
or when writes will wait. A master gets the data of a host only once that has caught up with the writer. The copy is compared
with its source: it has to have the same tables, of every engine.

MySQL's CLONE copies only InnoDB, and before 8.0.37 only between servers of one release. In these cases the other host first makes
a whole copy on its own disk (_packed-clone_). With tables of other engines its server commits nothing meanwhile.

The server of _HOST_ runs on until the new data is complete and checked, and its old data is removed when it replicates
with the new. Where there is no room for both, *mmm_clone* asks whether the old data may go first.

Pacemaker runs the transfer, by a resource on each of the two hosts, and removes them at the end. The data goes over one
connection, from the one host to the other, by TLS 1.3; each takes only the certificate that the other one has made for
this transfer. Nothing has to be prepared for it, but a packet filter between the hosts must let TCP port 9989 through (*--port*).
MySQL's CLONE goes from server to server instead, over the port of the database, encrypted. It wants the plugin *clone* on the
host that gives its data, and the privilege BACKUP_ADMIN of the agent's account there; *mmm_clone* says so when one is missing.

*mmm_clone* itself only shows how it goes: the same command shows it again, on another node as well, and
*mmm_control*(8) _show_ and _why_ do. With Ctrl-C the hosts take back what they have done.

# OPTIONS

*--from* _HOST_
	The host whose data it shall be.

*--discard*
	Remove the old data of _HOST_ before the new one comes. If the transfer fails then, the host has no data, and its
	server stays away, until the next one succeeds.

*--limit-rate* _RATE_
	Copy at most so much a second: _50M_, _800K_.

*--port* _PORT_
	The TCP port of _HOST_ to which the other host connects. When not given: 9989, or a free one while that is in use.

*--database* _NAME_
	The resource of the database, in a cluster with several.

*--dry-run*
	Only say what would be done: from where, how much, how long, and whether there is room. For that a resource that looks runs
	on each host for a moment.

*--json*
	Print a JSON object on each line: _plan_, _progress_, and _done_ or _failed_, each named by _event_.

MySQL-MMM's options are taken, too: typed on the host that gets the data, *--host* _HOST_ is the one that gives its own, and
*--clone-mode*, *--copy-method*, *--dest-dir* and *--config* are told to have no effect, with what is done instead.

# EXIT STATUS

[[ *0*
:[ the host replicates with the new data; *--dry-run*: it could be done
|  *1*
:  the host has not got the data; a line on standard error says why, and what became of it
|  *2*
:  the command line makes no sense

# FILES

/var/lib/mmm-ha/archive
	The end of the binary log of a host that was set apart, with what only that host had.

# EXAMPLE

```
# mmm_clone --dry-run slave1
# mmm_clone slave1
```

# SEE ALSO

*mmm_control*(8), *ocf_mmm_transfer*(7), *ocf_mmm_mysql*(7)
