mmm_clone(8) "mmm-ha" "Cluster administration"

# NAME

mmm_clone - rebuild a host with the data of another host

# SYNOPSIS

*mmm_clone* [--from _HOST_] [--discard] [--limit-rate _RATE_] [--parallel _N_] [--port _PORT_] [--database _NAME_] [--dry-run] [--json] _HOST_++
*mmm_clone* --resume _HOST_++
*mmm_clone* --help|--version

# DESCRIPTION

*mmm_clone* rebuilds a new, damaged or quarantined host as an ONLINE replica. Run it on any node.

The primary and the other hosts keep running. The source of the copy is a healthy slave, else the other master, else the
primary. The data is copied by *mariadb-backup*(1), MySQL's CLONE or xtrabackup. The plan names the method, and says if the source's
server must be stopped or writes will wait. A master is rebuilt only from a host that has caught up with the primary. The copy
must have the same tables as its source, of every engine.

MySQL's CLONE copies only InnoDB, and before 8.0.37 only between servers of the same release. In these cases the source first makes
a full copy on its own disk (_packed-clone_). If the source has tables of other engines, it commits nothing meanwhile.

The server of _HOST_ keeps running until the new data is complete and checked. The old data is removed when the host replicates
again. If the disk cannot hold both, *mmm_clone* asks whether to remove the old data first.

In three cases the old data is kept until you run *mmm_restore --remove-old* on _HOST_:

- It has tables that this cluster did not make, or that were never found equal to the primary's since a take-over.
- _HOST_ has transactions that the primary lacks, and its last binary logs may not have them all.
- All replicas have stopped at the same transaction, so the primary's data is probably the wrong one.

Pacemaker runs the transfer, with a temporary resource on each of the two hosts. The data goes over one TLS 1.3 connection.
Each host accepts only the certificate that the other one has made for this transfer. A firewall between the hosts must allow TCP
port 9989 (*--port*). MySQL's CLONE uses the database's port instead, encrypted. CLONE needs the plugin *clone* on the source, and
BACKUP_ADMIN for the agent's account there; *mmm_clone* says so when one is missing.

*mmm_clone* itself only shows the progress, on any node. So do _show_ and _why_ of
*mmm_control*(8). Ctrl-C rolls the transfer back; a closed terminal does not. The transfer survives a pause of the network or of a disk
of up to five minutes, and waits for a server's shutdown for as long as that makes progress.

# OPTIONS

*--from* _HOST_
	The host to copy the data from.

*--discard*
	Remove the old data of _HOST_ before the copy. If the transfer then fails, the host has no data, and its
	server stays stopped until a transfer succeeds.

*--limit-rate* _RATE_
	The maximum bytes per second: _50M_, _800K_.

*--parallel* _N_
	How many files are copied at a time. Default: half of each host's processors, at most 4. MySQL's CLONE chooses by itself.

*--resume*
	If a step fails after all data has arrived, _HOST_ keeps the copy, unless its disk is full. Fix the cause; this option then goes on
	without another transfer. The primary must still have its binary logs since the copy. A copy is of no use once _HOST_ has been the primary,
	or the cluster was restored. The next rebuild or restore removes it, and so does *mmm_restore --remove-old* on _HOST_.

*--port* _PORT_
	The TCP port of _HOST_ to which the other host connects. Default: 9989, or a free one while that is in use.

*--database* _NAME_
	The database resource, if the cluster has several.

*--dry-run*
	Only say what would be done: from where, how much, how long, and whether the disk space suffices. For this a
	temporary resource runs on each host.

*--json*
	Print a JSON object on each line: _plan_, _progress_, and _done_ or _failed_, each named by _event_.

*--auto*
	With _rebuild=auto_, the agent of a broken host starts this on that host. It rebuilds the host once the primary is known
	to have the host's transactions, and the copy would do no harm. _mmm_control why_ shows what it waits for.
	A failed or cancelled copy is repeated until you set _rebuild=manual_. To start over with empty servers on all hosts, remove the
	node attribute mmm-taken-over-RESOURCE from the masters.

MySQL-MMM's options are accepted too. Run the command on the host to rebuild, and name the source with *--host* _HOST_.
*--clone-mode*, *--copy-method*, *--dest-dir* and *--config* are ignored, with a note.

# EXIT STATUS

[[ *0*
:[ the host replicates with the new data; *--dry-run*: it could be done
|  *1*
:  the host was not rebuilt; a line on standard error says why, and in which state the host is
|  *2*
:  invalid command line

# FILES

/var/lib/mmm-ha/archive
	The end of the binary log of a quarantined host, or of a former primary that has not replicated since, with the transactions that only that host had.

# SEE ALSO

*mmm_control*(8), *ocf_mmm_transfer*(7), *ocf_mmm_mysql*(7)
