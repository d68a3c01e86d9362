mmm_alert(8) "mmm-ha"

# NAME

mmm_alert - reports cluster events by SNMP notifications and hooks

# SYNOPSIS

*/usr/lib/mmm-ha/mmm_alert*++
*/usr/lib/mmm-ha/mmm_alert* --watch|--engine-id

# DESCRIPTION

*mmm_alert* is an alert agent. Pacemaker calls it as the user hacluster when a node, a resource or a node attribute has
changed. It sends the notifications of MMM-HA-MIB, as traps or informs of SNMP version 2c or 3:

[- notification
:- when
|  _mmmHostStateChanged_
:  a host published another state, or was lost
|  _mmmWriterMoved_
:  a host became the primary and is writable
|  _mmmCheckFailed_, _mmmCheckRecovered_
:  a check of a host failed, or passed again
|  _mmmHostQuarantinedNow_
:  a host holds transactions that the primary lacks
|  _mmmMoveRefused_
:  the promotion of a host was refused or has failed
|  _mmmCommitsWaiting_, _mmmCommitsResumed_
:  commits on the primary wait, or do not any more
|  _mmmWriterAlone_, _mmmWriterNotAlone_
:  the primary commits without a replica, or does not any more
|  _mmmFailoverAtRisk_
:  a login fails that a failover needs, or a password or certificate expires soon
|  _mmmFindingBegan_, _mmmFindingEnded_
:  a problem of *mmm_control status* has begun, or ended; needs *--watch*

Pacemaker does not wait for *mmm_alert*. Most calls have nothing to report, and end at once. The others wait up to 10 s for the
details of the event, and for the answer to an inform.

A recipient may be a hook instead: a program that is run for each notification, with one line of JSON on standard input and the same
values in the variables *MMM_EVENT*, *MMM_TEXT*, *MMM_HOST* and others, which docs/monitoring.md lists. All hooks of one call have
28 s together. _/usr/share/mmm-ha/hooks_ has examples for mail and for a webhook.

# SETTING IT UP

On each node write _/etc/mmm-ha/alert.cnf_, with a group for each recipient, and run *mmm_config alerts*.

# OPTIONS

*--watch*
	Keeps running, and tells the recipients of Pacemaker's alert when a finding begins or ends. This is _mmm-alert.service_.
	It asks the servers with the monitoring account, as *mmm_agentx*(8) does.

*--engine-id*
	Prints the engine ID of this node's traps of version 3, for *createUser -e* of the receiver.

*--help*, *--version*
	Print the help, or the version.

# FILES

_/etc/mmm-ha/alert.cnf_
	Owner root, group haclient, mode 640. Refused when anybody else may read it. A group per recipient:

	*address*
		Host and port of the receiver. Port 162 when none is given.

	*version*
		_2c_ or _3_.

	*type*
		_trap_, or _inform_, which is repeated if the receiver does not answer. Default: trap with version 2c, inform
		with version 3.

	*community*
		For version 2c.

	*user*, *auth_protocol*, *auth_password*, *privacy_protocol*, *privacy_password*
		For version 3. Without a password there is no authentication, or no encryption. Default protocols:
		SHA-256 and AES.

	*engine_id*
		For traps of version 3, in hexadecimal. Default: derived from the node's name.

	The group of a hook has these options instead:

	*program*
		The absolute path of the program.

	*target*
		Any text; the program gets it as *MMM_TARGET*.

	*events*
		Some of writer_moved, move_refused, state_changed, quarantined, check_failed, check_recovered, commits_waiting,
		commits_resumed, writer_alone, writer_not_alone, failover_at_risk, finding_began and finding_ended. Default: all.

	*timeout*
		Seconds after which the program is killed with its children, 1 to 20. Default: 10.

_/run/mmm-ha-alert_
	What was last reported of each host. Pacemaker repeats all attributes whenever one host writes. Without this directory,
	recovered checks are not reported, and other events may be reported several times.

# ENVIRONMENT

*CRM_alert_...*
	The event, set by Pacemaker.

*settings*
	Another path of alert.cnf, as an option of the alert: *pcs alert update mmm options settings=FILE*.

*MMM_PACEMAKER_TOOLS*, *MMM_HISTORY_DIRECTORY*, *MMM_ALERT_MEMORY*
	Other paths of Pacemaker's tools (/usr/sbin), of the history (/var/lib/mmm-ha), and of the reported events
	(/run/mmm-ha-alert).

# EXIT STATUS

0 on success, 1 when a notification could not be sent or a hook failed, 2 when the caller was not Pacemaker. Pacemaker ignores the
exit status; the log has the reason.

# SEE ALSO

*mmm_agentx*(8), *pcs*(8), *snmptrapd.conf*(5)
