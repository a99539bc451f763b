{{! Defines drop, which discards matching packets from the addresses in $1 with tc. }}
{{! shellcheck disable=SC2045,SC2086 # Interface names and addresses contain no white space. }}
drop() {
  for link in $(ls /sys/class/net); do
    grep -qx $link /var/run/futago-drill.links 2>/dev/null || {
      tc qdisc add dev $link clsact && echo $link >>/var/run/futago-drill.links || exit 1
    }
    for from in $(echo "$peer" | tr -d '{,}'); do
      tc filter add dev $link ingress protocol ip flower src_ip $from "$@" action drop || exit 1
    done
  done
}
peer=$1
