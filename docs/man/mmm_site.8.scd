mmm_site(8) "mmm-ha" "Cluster administration"

# NAME

mmm_site - a cluster that follows a source outside, and the cut-over between the two

# SYNOPSIS

*mmm_site grants* [--server _KIND_]++
*mmm_site fill* [--discard] [--lock-tables] [--dry-run]++
*mmm_site promote* [--close-source|--accept-loss] [--dry-run]++
*mmm_site hand-back* [--dry-run]++
*mmm_site reopen* [--dry-run]++
*mmm_site* --help|--version

# DESCRIPTION

A cluster with a _source_ (*mmm_config new --source*) is a standby while it does not have the ticket _mmm-mysql_: all its
servers are closed, and follow that source. *mmm_site* is typed as root on a host of the cluster. Each command can be typed
again after an interruption.

# COMMANDS

*grants*
	Print the statements that each server of the source needs: accounts for this cluster's hosts, with their passwords, and
	the table _mmm.site_terms_. They stay out of the binary log.

*fill*
	Copy the source's data and accounts into this host, give the data to the other hosts by *mmm_clone*(8), and compare all
	hosts with the source. Hosts that follow the source are left alone, unless their data differs and *--discard* is given.
	root must get into this host's server with the *mysql* client.

*promote*
	Take over from the source, which must be closed. The new writer proves that it has all that the source has. Then the
	source follows this cluster, if its version can.

*hand-back*
	Close this cluster, and open a source that follows it and is no cluster of mmm-ha, when that has all writes.

*reopen*
	Open the cluster again that has written last: after a stop of all its nodes, or after a switch that was given up. That the
	other site is not open is your word when that site does not answer.

# OPTIONS

*--server* _KIND_
	The source's kind, like _mysql-5.6_, when it is not this cluster's.

*--discard*
	Hosts that have data, and do not follow the source, give it up. The end of a quarantined host's binary log is kept.

*--lock-tables*
	Writes on the source wait during the dump. Needed for tables that are not InnoDB's.

*--close-source*
	Close the source if it is open, once the masters have caught up.

*--accept-loss*
	The source does not answer: give up what only it has. Nothing here keeps it closed.

*--dry-run*
	Only say what would be done, or what is against it.

*--database* _NAME_
	The resource of the database, in a cluster with several.

# EXIT STATUS

[[ *0*
:[ done; *--dry-run*: it could be done
|  *1*
:  not done; a line on standard error says why, and what to type
|  *2*
:  the command line makes no sense

# SEE ALSO

*mmm_config*(8), *mmm_control*(8), *mmm_clone*(8), *ocf_mmm_mysql*(7), *crm_ticket*(8)
