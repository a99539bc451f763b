# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Time, files, texts and findings.

readonly MINUTE=60 HOUR=3600 DAY=86400 WEEK=604800
# Severities: how soon someone must act.
readonly NO_ACTION=0 THIS_WEEK=20 TODAY=30 URGENT=40
readonly TAB=$'\t'
readonly SAVED_STATE=$STATE_DIRECTORY/kept

# The library is part of this file, so that a test alert can be sent before anything is installed.
# shellcheck disable=SC2034
readonly FIRST_NODE=${NODES[0]} SECOND_NODE=${NODES[1]} RESOURCE=$DRBD_RESOURCE DEVICE={{device}} MINOR={{minor}}
NODE='' PEER='' uptime=0 role='' shown_connection='' disk='' peer_disk=''
{{library}}

case $NODE in
  "$FIRST_NODE") NODE_ADDRESS=${NODE_ADDRESSES[0]} ;;
  "$SECOND_NODE") NODE_ADDRESS=${NODE_ADDRESSES[1]} ;;
  *) NODE_ADDRESS=${WITNESS:-${NODE_ADDRESSES[1]}} ;;
esac
readonly NODE PEER NODE_ADDRESS

read_clock() {
  printf -v now '%(%s)T' -1
  read_uptime
}

format_time() {
  if (($1 == 0)); then
    printf '–'
  else
    printf '%(%F %H:%M:%S %Z)T' "$1"
  fi
}

# The date is in the last line of each message.
format_clock() {
  printf '%(%H:%M)T' "$1"
}

format_duration() {
  if (($1 < 100)); then
    say "slide.seconds" $(($1 > 0 ? $1 : 1))
  elif (($1 < 100 * MINUTE)); then
    say "slide.minutes" $(($1 / MINUTE))
  else
    say "slide.hours" $(($1 / HOUR))
  fi
}

# Arguments: file, text. A reader sees the old or the new text, never a part.
write_file() {
  printf '%s\n' "$2" >".new.$BASHPID" && mv -f ".new.$BASHPID" "$1"
}

# Arguments: file. Prints the number in it, or fails.
read_number() {
  local number
  [ -s "$1" ] && read -r number _ <"$1" && [[ $number =~ ^[0-9]+$ ]] && echo "$number"
}

# Notes that a condition holds now, and succeeds if it has held for that long. Arguments: its name, the seconds.
has_persisted() {
  local file=${1//:/-} first=$uptime last=$uptime
  [ ! -s "$file" ] || read -r first last <"$file"
  ((uptime - last <= 2 * MINUTE)) || first=$uptime
  write_file "$file" "$first $uptime"
  ((uptime - first >= $2))
}

enter_run_directory() {
  if [ ! -d "$RUN_DIRECTORY" ]; then
    mkdir -p "$RUN_DIRECTORY"
    [ ! -s "$SAVED_STATE" ] || tar -xf "$SAVED_STATE" -C "$RUN_DIRECTORY"
  fi
  cd "$RUN_DIRECTORY" || return
  [ -d retries ] || mkdir -p outbox queues retries
  # Before version 5.1, Bash writes here-strings to temporary files.
  export TMPDIR=$RUN_DIRECTORY
}

# Saves what must survive a reboot. It runs in the background, because the system disk might hang.
save_state() {
  local name names=()
  for name in problems queues outbox retries ledger ways; do
    [ ! -e "$name" ] || names+=("$name")
  done
  {
    flock --wait 60 9 || exit 0
    tar -cf "$SAVED_STATE.new" "${names[@]}"
    # Status 1 means that a file changed meanwhile. Whatever changed it saves again.
    (($? <= 1)) && sync -d "$SAVED_STATE.new" && mv "$SAVED_STATE.new" "$SAVED_STATE"
  } 9>save.lock 8>&- 2>/dev/null &
}

# Arguments: a text's key, the values for its placeholders. A value stays as it is, unless it names a cause.
say() {
  local rest=${WORDS[$1]:-$1} position value
  while [[ $rest =~ \{([0-9])\} ]]; do
    position=$((BASH_REMATCH[1] + 2))
    value=${!position:-}
    printf %s "${rest%%"${BASH_REMATCH[0]}"*}"
    rest=${rest#*"${BASH_REMATCH[0]}"}
    [[ ! $value =~ ^alerts\.cause\.[a-z]+$ ]] || value=${WORDS[$value]:-}
    printf %s "$value"
  done
  printf '%s\n' "$rest"
}

# A finding is one line. Its problem is named TOPIC:SUBJECT. A problem that no check mentions keeps its state.
# Arguments: problem, severity, start time or 0, a text's key, values.
report_since() {
  local line=$1$TAB$2$TAB$3 value
  for value in "${@:4}"; do
    value=${value//[[:cntrl:]]/ }
    value=${value:0:600}
    line+=$TAB${value:--}
  done
  printf '%s\n' "$line"
}

# Arguments: problem, severity, a text's key, values.
report() {
  report_since "$1" "$2" 0 "${@:3}"
}

report_ok() {
  local problem
  for problem; do
    report_since "$problem" "$NO_ACTION" 0
  done
}

# Runs check_NAME unless it is still running, and stores its findings.
run_check() {
  {
    flock --nonblock 9 || return 0
    read_clock
    echo "$uptime" >"$1.running"
    "check_$1" >"$1.new"
    : >"$1.running"
    mv "$1.new" "$1.found"
  } 9>"$1.lock"
}
