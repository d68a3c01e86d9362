mmm_alert(8) "mmm-ha"

# NAME

mmm_alert - tells of what happens in the cluster by SNMP notifications and hooks

# SYNOPSIS

*/usr/lib/mmm-ha/mmm_alert*++
*/usr/lib/mmm-ha/mmm_alert* --engine-id

# DESCRIPTION

An alert agent of Pacemaker, which calls it, as the user hacluster, when a node, a resource or a node attribute changed. It
sends the notifications of MMM-HA-MIB, as traps or informs of SNMP version 2c or 3, and ends:

[- notification
:- when
|  _mmmHostStateChanged_
:  a host published another state, or was lost
|  _mmmWriterMoved_
:  a host became the writer and is open
|  _mmmCheckFailed_, _mmmCheckRecovered_
:  a check of a host failed, or passed again
|  _mmmHostQuarantinedNow_
:  a host holds transactions that the writer lacks
|  _mmmMoveRefused_
:  a host was to become the writer, and refused or failed to
|  _mmmCommitsWaiting_, _mmmCommitsResumed_
:  commits on the writer wait, or do not any more
|  _mmmWriterAlone_, _mmmWriterNotAlone_
:  the writer commits without a replica, or does not any more
|  _mmmFailoverAtRisk_
:  a login fails that a failover needs, or a password or certificate expires soon

Pacemaker does not wait for it. For most calls there is nothing to tell, and it ends at once; otherwise it takes 10 s at most,
to wait for what another program is about to write down, and for the answer to an inform.

A recipient may be a hook instead: a program that is run for each notification, with one line of JSON to read and the same
values in the variables *MMM_EVENT*, *MMM_TEXT*, *MMM_HOST* and others, which docs/monitoring.md lists. All hooks of one call have
28 s together. _/usr/share/mmm-ha/hooks_ has examples for mail and for a webhook.

# SETTING IT UP

```
cibadmin --modify --allow-create --scope=alerts --xml-file=/usr/share/mmm-ha/mmm_alert.xml
pcs alert recipient add mmm value=nms
```

The file selects the attributes of a database called _mysql_; change their names when yours has another one. The
recipient is a group of _/etc/mmm-ha/alert.cnf_; a configuration may have several.

# OPTIONS

*--engine-id*
	Prints the engine ID of this node's traps of version 3, for *createUser -e* of the receiver.

*--help*, *--version*
	What they say.

# FILES

_/etc/mmm-ha/alert.cnf_
	Owner root, group haclient, mode 640. Refused when anybody else may read it. A group per recipient:

	*address*
		Host and port of the receiver. Port 162 when none is given.

	*version*
		_2c_ or _3_.

	*type*
		_trap_, or _inform_, which the receiver answers and is sent again otherwise. Default: trap with version 2c, inform
		with version 3.

	*community*
		Of version 2c.

	*user*, *auth_protocol*, *auth_password*, *privacy_protocol*, *privacy_password*
		Of version 3. Without a password there is no authentication, or no encryption. Protocols when none are given:
		SHA-256 and AES.

	*engine_id*
		Of traps of version 3, in hexadecimal. Default: made of the node's name.

	The group of a hook has these options instead:

	*program*
		Its absolute path.

	*target*
		Any text; the program gets it as *MMM_TARGET*.

	*events*
		Some of writer_moved, move_refused, state_changed, quarantined, check_failed, check_recovered, commits_waiting,
		commits_resumed, writer_alone, writer_not_alone and failover_at_risk. Default: all.

	*timeout*
		Seconds after which the program is killed with its children, 1 to 20. Default: 10.

_/run/mmm-ha-alert_
	What was told of each host, as Pacemaker tells everything again whenever one host writes. Without it, checks that
	recover are not told, and the rest perhaps several times.

# ENVIRONMENT

*CRM_alert_...*
	What Pacemaker says.

*settings*
	Another place of alert.cnf, as option of the alert: *pcs alert update mmm options settings=FILE*.

*MMM_PACEMAKER_TOOLS*, *MMM_HISTORY_DIRECTORY*, *MMM_ALERT_MEMORY*
	Other places of Pacemaker's tools (/usr/sbin), of the history (/var/lib/mmm-ha), and of what was told
	(/run/mmm-ha-alert).

# EXIT STATUS

0, 1 when a notification could not be sent or a hook failed, 2 when not Pacemaker called. Pacemaker ignores it; the log has the reason.

# SEE ALSO

*mmm_agentx*(8), *pcs*(8), *snmptrapd.conf*(5)
