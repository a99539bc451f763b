# shellcheck shell=bash disable=SC2154
# Written by Futago. To undo: futago remove.
# Access to the off-site destination with rclone. A vault is copied to futago-CLUSTER/CREATED-KEY, where KEY identifies
# the encryption key. That directory has the vault's "generations" and "lists", and the index "contents.TIME". The
# index names the files of the last complete copy, and TIME is when the newest of them arrived on the witness.

base=''

# fail_with CODE [DETAIL]: OffsiteOutput.java knows the codes.
fail_with() {
  local detail=${2:-}
  echo "futago-offsite: [$1] ${detail//[[:cntrl:]]/ }" >&2
  exit 1
}

# remote COMMAND...: rclone, whose failure ends the caller.
remote() {
  local error
  rclone --config "$WORK/rclone.conf" --quiet --log-format '' --contimeout 30s --timeout 5m --retries 1 \
    --low-level-retries 3 --buffer-size 0 "$@" 2>"$WORK/errors" && return
  error=$(grep -Eo -m 1 '(ERROR +: |Failed to ).*' "$WORK/errors" || tail -n 1 "$WORK/errors")
  case $(<"$WORK/errors") in
    *SignatureDoesNotMatch* | *InvalidAccessKeyId* | *'unable to authenticate'*) fail_with login ;;
    *knownhosts:*) fail_with host-key "$KNOWN_HOSTS" ;;
    *'no space left'* | *'remaining disk space'* | *[Qq]uota* | *StorageFull* | *SSH_FX_FAILURE*) fail_with full ;;
  esac
  fail_with other "${error:0:300}"
}

# The caller has a mount namespace of its own, so the disk is unmounted however the caller ends.
mount_disk() {
  local devices error
  devices=$(blkid --cache-file /dev/null --match-token "LABEL=$LABEL" --output device)
  [ -n "$devices" ] || fail_with no-disk "$LABEL"
  [[ $devices != *$'\n'* ]] || fail_with several-disks "$LABEL"
  mkdir -p "$WORK/disk" || exit
  error=$(mount -o nosuid,nodev,noexec "$devices" "$WORK/disk" 2>&1) || fail_with other "$error"
  disk_id=$(blkid --cache-file /dev/null --match-tag UUID --output value "$devices")
}

configure_s3() {
  printf '%s\n' '[offsite]' 'type = s3' 'provider = Other' "endpoint = https://$HOST:$PORT" "region = $REGION" \
    'no_check_bucket = true' "access_key_id = $LOGIN" "secret_access_key = \"\"\"$1\"\"\""
}

# exFAT rejects these characters in names, so rclone replaces them there, and changes them back.
configure_disk() {
  printf '%s\n' '[offsite]' 'type = local' \
    'encoding = Slash,LtGt,DoubleQuote,Colon,Question,Asterisk,Pipe,BackSlash,Ctl,RightSpace,RightPeriod,InvalidUtf8,Dot'
}

# The server's host keys are accepted at the first connection.
configure_sftp() {
  local password
  [ -s "$KNOWN_HOSTS" ] || ssh-keyscan -T 30 -p "$PORT" "${HOST//[][]/}" 2>/dev/null >"$KNOWN_HOSTS"
  [ -s "$KNOWN_HOSTS" ] || fail_with other "no SSH server answers at $HOST:$PORT"
  password=$(printf '%s\n' "$1" | rclone obscure -) || exit
  printf '%s\n' '[offsite]' 'type = sftp' "host = $HOST" "port = $PORT" "user = $LOGIN" "pass = $password" \
    "known_hosts_file = $KNOWN_HOSTS" 'shell_type = none'
}

# Reads the password, and sets base to the destination as rclone names it.
connect() {
  local password
  IFS= read -r password
  : >"$WORK/rclone.conf" || exit
  case $KIND in
    s3) configure_s3 "$password" >"$WORK/rclone.conf" && base=offsite:${DIRECTORY#/} ;;
    sftp) configure_sftp "$password" >"$WORK/rclone.conf" && base=offsite:$DIRECTORY ;;
    disk) mount_disk && configure_disk >"$WORK/rclone.conf" && base=offsite:$WORK/disk ;;
    directory) base=$DIRECTORY ;;
  esac || exit
}

# count_missing INDEX DIRECTORY
count_missing() {
  find "$2" -type f -printf '%P\t%s\n' | sort | comm -13 - <(sort "$1") | wc -l
}

# download SERIES DIRECTORY: reads lines of an index, and copies those files. Prints how many of them are missing. One
# that stays unreadable while the destination answers counts as missing, because a restore might not need it.
download() {
  local wanted=$WORK/wanted needed free missing before=-1
  cat >"$wanted" && mkdir -p "$2" || exit
  needed=$(awk -F '\t' '{ bytes += $2 } END { printf "%.0f", bytes }' "$wanted")
  free=$(($(stat -f -c '%a * %S' "$2") + $(du -sb "$2" | cut -f 1)))
  # The nodes need room to go on archiving.
  ((free > needed + (256 << 20))) || fail_with no-room "$(((needed >> 20) + 256)) MiB"
  cut -f 1 "$wanted" >"$wanted.paths" || exit
  until (remote copy --files-from-raw "$wanted.paths" "$1" "$2") 2>"$WORK/failure"; do
    remote lsf --max-depth 1 "$1" >/dev/null
    missing=$(count_missing "$wanted" "$2")
    if ((missing == before)); then
      ((missing * 10 <= $(wc -l <"$wanted"))) && break
      cat "$WORK/failure" >&2
      exit 1
    fi
    before=$missing
  done
  count_missing "$wanted" "$2"
}

# read_index PATH: in place of a damaged index, it lists all files. They are written as root, so nothing but the vault's
# own paths may come from the destination.
read_index() {
  (remote cat "$1") 2>/dev/null | gzip -dc >"$WORK/index" 2>/dev/null ||
    remote lsf --recursive --files-only --format ps --separator $'\t' "${1%/*}" >"$WORK/index"
  grep -aE '^(generations/[0-9]+/(archive|backup)|lists)/' "$WORK/index" | grep -avF '/../' || fail_with other "${1%/*} is empty"
}
