mmm_metrics(8) "mmm-ha"

# NAME

mmm_metrics - the state of the cluster for Prometheus and for a browser

# SYNOPSIS

*mmm_metrics* [--resource _NAME_]++
*mmm_metrics* [--resource _NAME_] --output _FILE_++
*mmm_metrics* [--resource _NAME_] --listen _ADDRESS:PORT_ [--max-age _SECONDS_]++
*mmm_metrics* --table

# DESCRIPTION

*mmm_metrics* reads the cluster as this node sees it. It prints metrics in Prometheus' text format, writes them into a file, or
serves them over HTTP. The file is replaced atomically, so that node_exporter's textfile collector never reads half of it.

The unit _mmm-metrics.timer_ writes _/run/mmm-ha-metrics/mmm_ha.prom_ every 15 seconds; _mmm-metrics-listener.service_ listens
at 127.0.0.1:9867. Both are off until you enable them.

# OPTIONS

*--resource* _NAME_
	The database resource, or its clone. Needed when the cluster has several.

*--output* _FILE_
	Writes the metrics into the file, readable by all. _FILE_.schedule keeps the last answer of Pacemaker's scheduler for the
	next run.

*--listen* _ADDRESS:PORT_
	Serves the metrics at _/metrics_, a read-only status page at _/_, and the data of that page at _/status.json_. It asks for
	no password, so use a loopback address, or let only Prometheus through the firewall. The page
	must be opened as localhost or by an IP address. The limits on connections and requests are those of *mmm_health*(8).
	A child process parses the requests; a seccomp filter keeps it from Pacemaker and from all files.

*--max-age* _SECONDS_
	How old the metrics and the status may be, 0 to 3600. Default: 5.

*--table*
	Prints all metrics with their labels and meanings, in Markdown.

*--help*, *--version*
	Print the help, or the version.

# FILES

_/etc/mmm-ha/monitor.cnf_
	The monitoring account, see *mmm_agentx*(8). Without it the servers' own values are missing, such as version and lag.

_/usr/share/mmm-ha/prometheus/mmm-ha.rules.yml_
	Alert rules.

_/usr/share/mmm-ha/grafana/mmm-ha.json_
	A dashboard.

# ENVIRONMENT

*MMM_MONITOR_FILE*, *MMM_HISTORY_DIRECTORY*, *MMM_PACEMAKER_TOOLS*, *MMM_COROSYNC_FILE*
	See *mmm_agentx*(8).

# EXIT STATUS

0, also when the cluster does not answer: the metrics say so. 1 when the file could not be written or *--listen*
cannot use the address, 2 for a wrong option.

# SEE ALSO

*mmm_agentx*(8), *mmm_control*(8)
