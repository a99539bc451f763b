# shellcheck shell=sh
# Prints the lines of authorized_keys for the nodes' key. sshd uses the first one that admits the client's address.
key_lines() {
  if [ '{{program}}' = pgbackrest ]; then
    # A repository host runs pgBackRest, and reads the database through a forwarded port.
    echo 'restrict,port-forwarding {{key}}'
    return
  fi
  # Behind NAT, the nodes arrive from none of their own addresses. Their quorum connections show from which.
  from=$(corosync-qnetd-tool -l -c '{{cluster}}' 2>/dev/null | awk -v own='{{addresses}}' '
    /Client address:/ {
      gsub(/^::ffff:|:[0-9]+$/, "", $NF)
      if (index("," own ",", "," $NF ",")) direct = 1
      else if (!seen[$NF]++) translated = translated "," $NF
    }
    END { print own (direct ? "" : translated) }') || return
  echo "restrict,from=\"$from\",command=\"internal-sftp -P symlink,hardlink\" {{key}}"
  # The spare hosts of a rehearsal have a copy of the key.
  echo 'restrict,command="internal-sftp -R" {{key}}'
}
