# shellcheck shell=sh
# Prints the line of authorized_keys for the nodes' key.
key_line() {
  # Behind NAT, the nodes arrive from none of their own addresses. Their quorum connections show from which.
  from=$(corosync-qnetd-tool -l -c '{{cluster}}' 2>/dev/null | awk -v own='{{addresses}}' '
    /Client address:/ {
      gsub(/^::ffff:|:[0-9]+$/, "", $NF)
      if (index("," own ",", "," $NF ",")) direct = 1
      else if (!seen[$NF]++) translated = translated "," $NF
    }
    END { print own (direct ? "" : translated) }') || return
  if [ '{{program}}' = pgbackrest ]; then
    # A repository host runs pgBackRest, and reads the database through a forwarded port.
    echo "restrict,from=\"$from\",port-forwarding {{key}}"
  else
    echo "restrict,from=\"$from\",command=\"internal-sftp -P symlink,hardlink\" {{key}}"
  fi
}
