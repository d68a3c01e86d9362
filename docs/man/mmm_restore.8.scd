mmm_restore(8) "mmm-ha" "Cluster administration"

# NAME

mmm_restore - restore a backup, to any point in time

# SYNOPSIS

*mmm_restore* [--src-dir _DIRECTORY_] [--version _BACKUP_] [--discard] [--dry-run] [--json]++
*mmm_restore* [--to-time _TIME_ | --to-gtid _POSITION_ | --before-gtid _GTID_] [--logs _DIRECTORY_] ...++
*mmm_restore* --cluster ...++
*mmm_restore* --dest-dir _DIRECTORY_ ...++
*mmm_restore* --serve _DIRECTORY_++
*mmm_restore* --remove-old++
*mmm_restore* --version list [--json]

# DESCRIPTION

*mmm_restore* unpacks a backup of *mmm_backup*(8), starts a private server on it, and opens every table. Then it replaces
this host's data. The cluster stops the host's server only for that exchange. The old data is removed when the host replicates
from the primary again. It is kept until *--remove-old* if there was no primary or the restore was interrupted, and in the
first two cases that *mmm_clone*(8) lists.

The archived logs are applied to the backup: all of them, or up to a point in time or a transaction. A missing transaction or a
damaged file is reported before anything is changed. The archive's segments, up to 4320 a day, are fetched one at a time. From an
object store this can take longer than the backup.

A table with a DATA DIRECTORY is restored into the main data directory. Separate disks for redo, undo or system tablespaces need
room for the old and the new files.

The restored data gets the cluster's current accounts and passwords, and is tested with them before it replaces anything. The accounts
of removed hosts are dropped. mmm-ha's accounts for other addresses, such as a second site's, are copied from a running server. If
none runs, load *mmm_site grants* again.
*--dest-dir* leaves the accounts as they were.

Without *--cluster* the command refuses to run on the primary. It also refuses to go back in time while another host is the primary,
because replication would bring this host to the present again.

If its terminal closes, the command continues and reports to the system log; only *--serve* ends. It waits for a
server's shutdown for as long as that makes progress.

After any interruption, run the command again. An interrupted exchange of the data keeps the server from starting, until any
*mmm_restore* finishes it. After a complete exchange, *mmm_restore* names the command that starts the server.

# OPTIONS

*--src-dir* _DIRECTORY_
	The directory of the backups. Default: as with *mmm_backup*(8).

*--settings* _FILE_
	Read this file instead of /etc/mmm-ha/backup.cnf.

*--version* _BACKUP_
	The backup to restore. No logs are applied unless an end point or *--logs* is given. Default: the last suitable backup.
	*list* lists the backups. Without a value the option prints the program's version.

*--logs* _DIRECTORY_
	Applies these binary logs, from any host of the cluster, instead of the archive. With *--to-time* they must
	include a transaction of that time or later.

*--to-time* _TIME_
	Stops before this time: "2026-12-18 05:30:00", in local time, or with "Z" or "+01:00" at the end; or
	"261218  5:30:00", as mariadb-binlog prints it.

*--to-gtid* _POSITION_
	MariaDB: up to this position and no further. MySQL: only these transactions.

*--before-gtid* _GTID_
	Stops right before this one transaction, such as 0-1-181 or UUID:181.

*--dest-dir* _DIRECTORY_
	Restores into this new directory only. No server of the cluster is touched.

*--serve* _DIRECTORY_
	Runs a server on such a directory until Ctrl-C, and names its socket. It asks for no password.

*--cluster*
	Restores all hosts, each from the same directory or commands. The database is stopped when all hosts have prepared the same data,
	and then started again. After an interruption the same command continues, whatever its other options are.

*--remove-old*
	Removes the data that a restore has replaced on this host, and all that rebuilds have kept, their unused copies too.

*--discard*
	Removes the old data first if the disk cannot hold both, but only after the backup and the logs have been read.

*--parallel* _N_
	How many files are unpacked at a time. Default: half of the processors, at most 4.

*--memory* _SIZE_
	The buffer pool with which the backup is prepared and the logs are applied: _512M_, _8G_. Default: half of the available memory,
	at most the size of data and logs, at least 128M. Raise it if a replay fails with error 1206.

*--skip-space-check*
	Begins even if the disk seems too small, as it may with compressed tables or on a file system that compresses.

*--allow-empty-tables*
	Accepts a backup that version 0.1 has made with MySQL's CLONE, although its non-InnoDB tables are empty.

*--database* _RESOURCE_
	The database resource, if the cluster has several.

*--dry-run*
	Only says what would be done.

*--json*
	Prints the answer as a JSON object. A failure is an object whose _event_ is _failed_, with its _text_.
	*--version list* prints a line for each backup: an object with _name_, _host_ and _position_. *--dry-run* prints an object with _plan_.

MMM's options *--mode* and *--config* are accepted. *--mode data-only* needs *--dest-dir*; in the other modes the cluster
chooses the host's replication source.

# EXIT STATUS

[[ *0*
:[ done
|  *1*
:  it failed, or the host is not back in service; a line on standard error says why
|  *2*
:  invalid command line

# SEE ALSO

*mmm_backup*(8), *mmm_control*(8), *mariadb-binlog*(1)
