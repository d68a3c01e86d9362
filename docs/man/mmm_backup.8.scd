mmm_backup(8) "mmm-ha" "Cluster administration"

# NAME

mmm_backup - back up this host's running database server

# SYNOPSIS

*mmm_backup* [--dest-dir _DIRECTORY_] [--compress [gzip|zstd]] [--incremental] [--keep _N_] [--if-spared] [--writer] [--dry-run] [--json]++
*mmm_backup* --verify [_BACKUP_] [--dest-dir _DIRECTORY_] [--work-dir _DIRECTORY_]++
*mmm_backup* --archive-logs [--dest-dir _DIRECTORY_]++
*mmm_backup* --list [--dest-dir _DIRECTORY_] [--json]

# DESCRIPTION

Run *mmm_backup* as root on the host to back up. The server keeps running. MariaDB is copied by *mariadb-backup*, MySQL
8.0.17 and later by CLONE, and older MySQL by XtraBackup. Each backup is a directory with the time in its name. Its file
_about_ names the last transaction in the backup. A failed backup leaves nothing behind.

On success the command prints one line.

If its terminal closes, the command continues and reports to the system log. Ctrl-C cancels it.

# OPTIONS

*--dest-dir* _DIRECTORY_
	The directory of the backups, created if missing. Default: the directory in backup.cnf, else _backup_dir_
	of this host in MMM's mmm_tools.conf, else /var/backups/mmm-ha.

*--settings* _FILE_
	Read this file instead of /etc/mmm-ha/backup.cnf.

*--archive-logs*
	On the primary: adds all transactions since the last run to the archive beside the backups. Another host archives only
	transactions that the primary's binary log lacks. *mmm-archive-logs.timer* runs it every 20 seconds. It fails if no backup
	in the same place leads to these logs; they are archived all the same.

*--compress* [gzip|zstd]
	Compresses, with zstd where it is installed.

*--incremental*
	Copies only what has changed since the last backup of this host. Without an earlier backup, and with MySQL's CLONE,
	the backup is a full one.

*--keep* _N_
	After the backup, keeps only the last _N_ backups, the backups that they build on, and the archived logs that they
	need. Renamed backups and those of other clusters stay. A partial backup never displaces a whole one. The backup with the
	latest data also stays, if newer ones come from a lagging replica.

*--if-spared*
	Backs up only if this host is the best one for the job: a slave that is ONLINE, else the master that is not the
	primary. So every host can have the same line in its crontab. A bystander, a filtered host, or one in which
	*mmm_control compare* has found differences comes last, and its backup is marked as partial. If no replica is in
	service, the command fails on every host.

*--writer*
	Allows a backup of the primary. Otherwise the command does nothing there, and names another host.

*--verify* [_BACKUP_]
	Tests the last backup with its archived logs, or _BACKUP_ alone. Restores it into a temporary directory, starts a private
	server, reads all rows of all tables, and compares the result with what the backup has recorded. It also fails for the
	damage that *--list* shows.

*--work-dir* _DIRECTORY_
	Where *--verify* restores the backup. Default: the directory of the backups, or /var/tmp if there is none.

*--parallel* _N_
	How many files are copied at a time. Default: half of the processors, at most 4. MySQL's CLONE chooses by itself.

*--limit-rate* _RATE_
	The maximum bytes per second of a backup, before compression: _50M_, _800K_. It does not hold for the end of a full backup,
	which blocks commits.

*--memory* _SIZE_, *--skip-space-check*
	As in *mmm_restore*(8).

*--progress*
	Prints lines of progress on standard error, even if that is no terminal.

*--list*
	Lists the backups, the times to which the database can be restored, and missing or damaged files. It fails if there are any.

*--database* _RESOURCE_
	The database resource, if the cluster has several.

*--dry-run*
	Only says what would be done.

*--json*
	Prints one JSON object per line. A failure is an object whose _event_ is _failed_, with its _text_.

MMM's options *--host* (has to be this host), *--config* and *--copy-method* (has no effect) are accepted.

# EXIT STATUS

[[ *0*
:[ done
|  *1*
:  it failed; a line on standard error says why
|  *2*
:  invalid command line
|  *3*
:  nothing was done: this host is the primary, or *--if-spared* has chosen another host
|  *4*
:  the backup is partial: its host is quarantined, is known to lack data, does not replicate, or is far behind

# FILES

/etc/mmm-ha/backup.cnf
	An option file of mode 600 with the group *[backup]*. *directory* names the place of the backups; or *put*, *get*, *list*
	and *remove* name commands for an object store. *encrypt* and *decrypt* name commands that all data goes through. See
	docs/backup.md.

/var/lib/mmm-ha/mysql-_RESOURCE_.backups
	The times that *mmm_metrics*(8) reports.

# EXAMPLE

Every night at three, on each host, to a directory that all hosts share:

```
0 3 * * *  root  mmm_backup --if-spared --compress --keep 14 --dest-dir /backup || [ $? -eq 3 ]
```

# SEE ALSO

*mmm_restore*(8), *mmm_control*(8), *ocf_mmm_mysql*(7), *mariadb-backup*(1)
