mmm_restore(8) "mmm-ha" "Cluster administration"

# NAME

mmm_restore - bring data back from a backup, as it was at any second

# SYNOPSIS

*mmm_restore* [--src-dir _DIRECTORY_] [--version _BACKUP_] [--discard] [--dry-run] [--json]++
*mmm_restore* [--to-time _TIME_ | --to-gtid _POSITION_] [--logs _DIRECTORY_] ...++
*mmm_restore* --cluster ...++
*mmm_restore* --dest-dir _DIRECTORY_ ...++
*mmm_restore* --serve _DIRECTORY_++
*mmm_restore* --remove-old++
*mmm_restore* --version list

# DESCRIPTION

*mmm_restore* makes data of a backup of *mmm_backup*(8), starts a server on it that nobody else reaches, opens every
table, and then puts it into the place of this host's data. The cluster stops the host's server only for that moment, and
starts it again; the host then follows the writer. The old data is removed when it does.

With the archived logs the data goes on from the backup, to their end, or to a point in time or a transaction. A
transaction that is missing on the way, or a file that is not what was stored, is named before anything is changed.

Without *--cluster* it refuses on the writer, and refuses to go back in time as long as another host is the writer: this host would follow
it to the present again.

Whatever ends it, typing it again is the way on. If it was ended while the data changed places, the server does not start,
and the next *mmm_restore* on the host finishes that exchange, whatever its options are. If it was ended right after that,
the next one names the command that lets the server start.

# OPTIONS

*--src-dir* _DIRECTORY_
	The directory of the backups. When not given: as with *mmm_backup*(8).

*--settings* _FILE_
	Instead of /etc/mmm-ha/backup.cnf.

*--version* _BACKUP_
	The backup, without logs unless an end or *--logs* is given; else the last one that will do. *list* lists them.
	Alone it asks for the program's version.

*--logs* _DIRECTORY_
	Binary logs of any host of the cluster that go on from the backup, instead of the archive. With *--to-time* they
	have to have a transaction of that time or later.

*--to-time* _TIME_
	Nothing from then on: "2026-12-18 05:30:00", in local time, or with "Z" or "+01:00" behind.

*--to-gtid* _POSITION_
	MariaDB: up to this position and no further. MySQL: only these transactions.

*--dest-dir* _DIRECTORY_
	Only makes the data, in this new directory. No server of the cluster is touched.

*--serve* _DIRECTORY_
	Runs a server on such a directory until Ctrl-C, and names its socket. It asks for no password.

*--cluster*
	Restores all hosts, each from the same directory or commands. The database is stopped when all have made the same data,
	and started again. Interrupted in between, the command goes on when it is typed again, whatever its other options are.

*--remove-old*
	Removes the data that a restore has replaced on this host.

*--discard*
	Removes the old data first, when there is no room for both: after the backup and the logs have been read.

*--allow-empty-tables*
	Takes a backup that version 0.1 has made by MySQL's CLONE, though its tables that are not InnoDB's are empty.

*--database* _RESOURCE_
	Which database, where a cluster has several.

*--dry-run*
	Only says what would be done.

*--json*
	The answer as a JSON object. A failure is an object whose _event_ is _failed_, with its _text_.

MMM's options *--mode* and *--config* are accepted. *--mode data-only* needs *--dest-dir*; with the others the cluster
says whom the host follows.

# EXIT STATUS

[[ *0*
:[ done
|  *1*
:  it failed; a line on standard error says why
|  *2*
:  the command line makes no sense

# SEE ALSO

*mmm_backup*(8), *mmm_control*(8), *mariadb-binlog*(1)
