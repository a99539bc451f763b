{{! Succeeds if a reload is enough to give the running Corosync its second link. }}
{{runs}}
runs corosync && runs pacemaker || exit 1
(
{{started}}
) || exit
now=$(
{{secondLink}}
) || exit 2
wanted={{wanted}}
[ -z "$now" ] || [ -z "$wanted" ] || [ "$now" = "$wanted" ]
