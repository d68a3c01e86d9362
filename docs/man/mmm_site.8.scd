mmm_site(8) "mmm-ha" "Cluster administration"

# NAME

mmm_site - load a standby cluster from an external source, and switch over between the two

# SYNOPSIS

*mmm_site grants* [--server _KIND_]++
*mmm_site fill* [--discard] [--lock-tables] [--dry-run]++
*mmm_site promote* [--close-source|--accept-loss] [--dry-run]++
*mmm_site hand-back* [--dry-run]++
*mmm_site reopen* [--dry-run]++
*mmm_site* --help|--version

# DESCRIPTION

A cluster with a _source_ (*mmm_config new --source*) is a standby while it does not have the ticket _mmm-mysql_. All its
servers are then read-only, and replicate from that source. Run *mmm_site* as root on a host of the cluster. Each command can be run
again after an interruption.

# COMMANDS

*grants*
	Print the statements that each server of the source needs: accounts for this cluster's hosts, with their passwords, and
	the table _mmm.site_terms_. They stay out of the binary log.

*fill*
	Copy the source's data and accounts into this host, give the data to the other hosts by *mmm_clone*(8), and compare all
	hosts with the source. Hosts that replicate from the source are left alone, unless their data differs and *--discard* is given.
	Without *--discard* it refuses if this host has tables, and other hosts set theirs aside.
	It fails unless all hosts are found equal. root must be able to log in to this host's server with the *mysql* client.

*promote*
	Take over from the source, which must be read-only. The new primary verifies that it has all of the source's transactions.
	Then the source replicates from this cluster, if its version allows that.

*hand-back*
	Make this cluster read-only, and make the source writable once it has all writes. The source must replicate from this
	cluster, and must not be a cluster of mmm-ha.

*reopen*
	Make the cluster that wrote last writable again: after a stop of all its nodes, or after an abandoned switchover. If the
	other site is unreachable, you must make sure yourself that it takes no writes.

# OPTIONS

*--server* _KIND_
	The source's product and major version, like _mysql-5.6_, if they differ from this cluster's.

*--discard*
	Discard the data of hosts that do not replicate from the source. The end of a quarantined host's binary log is kept.

*--lock-tables*
	Writes on the source wait during the dump. Needed for non-InnoDB tables.

*--close-source*
	Make the source read-only, once the masters have caught up.

*--accept-loss*
	Promote although the source does not answer. Transactions that only the source has are lost. This cluster cannot keep the
	source read-only.

*--dry-run*
	Only say what would be done, or what prevents it.

*--database* _NAME_
	The database resource, if the cluster has several.

# EXIT STATUS

[[ *0*
:[ done; *--dry-run*: it could be done
|  *1*
:  not done; a line on standard error says why, and what to run
|  *2*
:  invalid command line

# SEE ALSO

*mmm_config*(8), *mmm_control*(8), *mmm_clone*(8), *ocf_mmm_mysql*(7), *crm_ticket*(8)
