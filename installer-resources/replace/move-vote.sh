# shellcheck shell=sh
# Makes the running Corosync count the vote of a witness. Arguments: corosync.conf, the witness's address, the TLS mode.
set -e
sed "s/^\( *host: \).*/\1$2/; s/^\( *tls: \).*/\1$3/" "$1" >"$1.new"
grep -qF " host: $2" "$1.new"
chmod --reference="$1" "$1.new"
sync -d "$1.new"
mv "$1.new" "$1"
# serve-old-data might have turned two_node on, and a reload alone does not turn it off.
quorum=$(corosync-quorumtool -s) || :
case $quorum in *2Node*) corosync-cmapctl -s quorum.two_node u8 0 ;; esac
corosync-cfgtool -R
