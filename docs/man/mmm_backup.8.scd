mmm_backup(8) "mmm-ha" "Cluster administration"

# NAME

mmm_backup - copy the data of this host's server while it goes on

# SYNOPSIS

*mmm_backup* [--dest-dir _DIRECTORY_] [--compress [gzip|zstd]] [--incremental] [--keep _N_] [--if-spared] [--writer] [--dry-run] [--json]++
*mmm_backup* --verify [_BACKUP_] [--dest-dir _DIRECTORY_] [--work-dir _DIRECTORY_]++
*mmm_backup* --archive-logs [--dest-dir _DIRECTORY_]++
*mmm_backup* --list [--dest-dir _DIRECTORY_] [--json]

# DESCRIPTION

*mmm_backup* is typed as root on the host whose data is to be copied. The server goes on: MariaDB is copied by
*mariadb-backup*, MySQL from 8.0.17 on by its CLONE, older ones by XtraBackup. Each backup is a directory with the
time in its name; in its file _about_ stands up to which transaction it has the data. A backup that fails leaves nothing
behind.

The writer is not copied unless you say so: on the writer's host nothing is done, and another host is named.

Success is one line. *mmm_restore*(8) brings the data back.

# OPTIONS

*--dest-dir* _DIRECTORY_
	The directory of the backups, which is made when missing. When not given: what the settings say, else _backup_dir_
	of this host in MMM's mmm_tools.conf, else /var/backups/mmm-ha.

*--settings* _FILE_
	Instead of /etc/mmm-ha/backup.cnf.

*--archive-logs*
	On the writer: adds the transactions since the last run, of whichever host, to the archive beside the backups. Other
	hosts have nothing to do, unless they have what the writer's log lacks. *mmm-archive-logs.timer* runs it every 20 seconds.

*--compress* [gzip|zstd]
	Compresses, with zstd where it is installed.

*--incremental*
	Copies only what has changed since the last backup of this host; a full one where there is none to build on. Not
	for MySQL's CLONE, which is always full.

*--keep* _N_
	Afterwards removes all but the last _N_ backups, and what these build on; and the archived logs that none of them
	needs. Backups of other clusters stay.

*--if-spared*
	Does it only where this host is the one that can best be spared: a slave that is ONLINE, else the master that
	is not the writer. So the same line may be in the crontab of every host.

*--writer*
	Also when this host is the writer.

*--verify* [_BACKUP_]
	Restores the last backup with the logs since, or this backup alone, into a directory beside it, starts a server on it
	that nobody else reaches, reads all rows of all tables, and compares with what was noted when the backup was taken.

*--work-dir* _DIRECTORY_
	Where it is restored for that. When not given: the directory of the backups, or /var/tmp if there is none.

*--list*
	Tells which backups there are, from when to when the database can be restored, and which files are gone.

*--database* _RESOURCE_
	Which database, where a cluster has several.

*--dry-run*
	Only says what would be done.

*--json*
	The answer as a JSON object, one a line. A failure is an object whose _event_ is _failed_, with its _text_.

MMM's options *--host* (has to be this host), *--config* and *--copy-method* (has no effect) are accepted.

# EXIT STATUS

[[ *0*
:[ done
|  *1*
:  it failed; a line on standard error says why
|  *2*
:  the command line makes no sense
|  *3*
:  nothing was done: this host is the writer, or another one can be spared more easily

# FILES

/etc/mmm-ha/backup.cnf
	An option file of mode 600 with the group *[backup]*. *directory* names the place of the backups; or *put*, *get*, *list*
	and *remove* name commands for an object store. *encrypt* and *decrypt* name commands that all data goes through. See
	backup.md among the documents.

/var/lib/mmm-ha/mysql-_RESOURCE_.backups
	The times that *mmm_metrics*(8) tells.

# EXAMPLE

Every night at three, on each host, to a directory that all of them have:

```
0 3 * * *  root  mmm_backup --if-spared --compress --keep 14 --dest-dir /backup || [ $? -eq 3 ]
```

# SEE ALSO

*mmm_restore*(8), *mmm_control*(8), *ocf_mmm_mysql*(7), *mariadb-backup*(1)
