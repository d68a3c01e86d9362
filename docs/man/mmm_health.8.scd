mmm_health(8) "mmm-ha"

# NAME

mmm_health - tells load balancers and scripts whether this host takes writes or reads

# SYNOPSIS

*mmm_health* [--resource _NAME_] _CHECK_ [--lag _SECONDS_]++
*mmm_health* [--resource _NAME_] --listen [_ADDRESS_:]_PORT_

# DESCRIPTION

*mmm_health* answers from the report that *mmm_mond*(8) writes twice a second. It sends no SQL, starts no process, and needs no
privilege. A report that is missing, or older than three seconds, fails every check.

With a _CHECK_ it prints one line of JSON and ends. With *--listen* it serves each check at its path, for GET, HEAD and
OPTIONS: 200 for a yes, 503 for a no. The unit _mmm-health.service_ does so at port 8008; it is off until you enable it.

The listener keeps 256 connections; a new one then closes the oldest. A client has 5 seconds for its request, and 64 KiB of
memory for its line and headers and those of the answer. Cookies count twice, and a body is never read.

# CHECKS

*primary*, also *read-write*, *master*, *leader* and */*
	The server is promoted, writable and answers, and its self-demotion timeout has not passed.

*replica*
	The host is ONLINE and not promoted, and its server is read-only and answers.

*read-only*
	One of the two above.

*health*
	The server runs and answers.

*liveness*
	mmm_mond reports.

A check may be written as in a URL: _/replica?lag=10_.

# OPTIONS

*--lag* _SECONDS_
	A replica passes only if it replicates, and its lag at the agent's last check was at most _SECONDS_.

*--listen* [_ADDRESS_:]_PORT_
	A numeric address; without one, all addresses of the host. There is no authentication.

*--resource* _NAME_
	The id of the database's primitive. Default: mysql.

*--help*, *--version*
	Print the help, or the version.

# FILES

_/etc/default/mmm-health_
	*MMM_HEALTH_LISTEN* and *MMM_HEALTH_OPTIONS*, for the unit.

_/run/mmm-ha/health/RESOURCE_
	The report.

# EXIT STATUS

0 when the host passes the check. 1 when it does not, or when *--listen* cannot use the address. 2 for a wrong command
line.

# SEE ALSO

*mmm_mond*(8), *mmm_config*(8), *haproxy*(1)
