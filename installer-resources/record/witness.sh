# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# Reads and changes the record. The other end is keeper.sh.

readonly ANSWER_SECONDS=8
readonly ANSWER_PATTERN='(changed|unchanged) ([0-9]+) ([A-Za-z0-9._,-]+) ([0-9a-f-]+) ([0-9]+)'
readonly WITNESS_ERROR=$RUN_DIRECTORY/witness-error
# All processes share one connection, so a failover does not wait for a login.
readonly SSH_OPTIONS=(
  -F /dev/null -T -n -p "$WITNESS_PORT" -l "$WITNESS_USER" -i "$KEY_DIRECTORY/identity" -o IdentitiesOnly=yes
  -o BatchMode=yes -o "UserKnownHostsFile=$KEY_DIRECTORY/known_hosts" -o GlobalKnownHostsFile=/dev/null
  -o HostKeyAlias=witness -o "StrictHostKeyChecking=$HOST_KEY_CHECKING" -o UpdateHostKeys=no -o CheckHostIP=no
  -o ControlMaster=auto -o "ControlPath=$RUN_DIRECTORY/ssh" -o ControlPersist=60
  -o ConnectTimeout=3 -o ServerAliveInterval=2 -o ServerAliveCountMax=2 -o LogLevel=ERROR
)

# Empty unless the last request was answered.
epoch=
holders=-

# Sets outcome, and the record's epoch, holders, recorded_data and recorded_stamp. Argument: the request.
ask_witness() {
  local answer
  epoch=
  # Without --foreground, the timeout of rust-coreutils 0.0.30 kills nothing. The errors go to a file, because the
  # shared connection would keep a pipe open for as long as the keeper hangs.
  answer=$(exec timeout --foreground -s KILL "$ANSWER_SECONDS" ssh "${SSH_OPTIONS[@]}" -- "$WITNESS" "$1" \
    2>"$WITNESS_ERROR.new")
  if [[ ! $answer =~ $ANSWER_PATTERN ]]; then
    answer=$(<"$WITNESS_ERROR.new")
    answer=${answer:-There was no answer within $ANSWER_SECONDS s.}
    echo "${answer//$'\r'/}" >"$WITNESS_ERROR"
    return 1
  fi
  outcome=${BASH_REMATCH[1]} epoch=${BASH_REMATCH[2]} holders=${BASH_REMATCH[3]}
  recorded_data=${BASH_REMATCH[4]} recorded_stamp=${BASH_REMATCH[5]}
}

read_record() {
  ask_witness read
}

# Fails if the record has changed since it was last read. Arguments: the holders, the data's ID, the stamp.
change_record() {
  ask_witness "change $epoch $1 $2 $3" && [ "$outcome" = changed ]
}

show_record() {
  if ! read_record; then
    echo "The record on $WITNESS does not answer. $(tail -n 1 "$WITNESS_ERROR")" >&2
    return 1
  fi
  printf '%s\n' "epoch $epoch" "holders $holders" "data $recorded_data" "stamp $recorded_stamp"
}
