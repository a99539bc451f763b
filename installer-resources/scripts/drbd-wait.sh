{{! Succeeds once the DRBD device has left some states. Arguments: minor, pattern of the states, resource. }}
{{! shellcheck disable=SC2034,SC2086 # Word splitting joins the lines. }}
read -r word version rest </proc/drbd
case $version in
  9.*)
    seen=$(drbdsetup status "$3" --verbose)
    device=$seen
    ;;
  *)
    seen=$(sed -n "/^ *$1: cs:/,/: cs:/p" /proc/drbd | grep -E "^ *$1: cs:|sync'ed:|finish:")
    device=$(echo "$seen" | head -n 1)
    ;;
esac
set -f; echo $seen
case $device in *cs:StandAlone* | *connection:StandAlone*) exit 0 ;; esac
[ -n "$device" ] && ! echo "$device" | grep -Eq "$2"
