# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# What the nodes tell each other, through private attributes that Pacemaker does not act on (attrd_updater(8)).
# Pacemaker logs every change of an attribute, so the value contains nothing that changes while all is quiet.

readonly SHARED_ATTRIBUTE=futago-alert-2
readonly ATTRIBUTE_SECONDS=5

write_attribute() {
  timeout -s KILL "$ATTRIBUTE_SECONDS" attrd_updater --private --name "$1" --update "$2" 2>/dev/null
}

query_attribute() {
  timeout -s KILL "$ATTRIBUTE_SECONDS" attrd_updater --query --all --name "$1" 2>/dev/null
}

# Arguments: node, the answer of query_attribute. Sets value.
read_value_of() {
  value=
  [[ ! $2 =~ "host=\"$1\" value=\""([0-9A-Za-z+/=]+)\" ]] || value=${BASH_REMATCH[1]}
}

read_attribute_of() {
  local value
  read_value_of "$1" "$(query_attribute "$2")"
  echo "$value"
}

withdraw_from_peer() {
  timeout -s KILL "$ATTRIBUTE_SECONDS" attrd_updater --private --name "$SHARED_ATTRIBUTE" --delete 2>/dev/null
  return 0
}

# Argument: the peer's value. The file "peer-text" holds it, and then its text.
decode_peer() {
  local decoded=
  [ ! -e peer-text ] || read -r decoded <peer-text
  [ "$1" != "$decoded" ] || [ ! -e peer-text ] || return 0
  write_file peer-text "$1"$'\n'"$(base64 -d <<<"$1" 2>/dev/null | gzip -dc 2>/dev/null)"
}

# Sets peer_delivery, which is empty if the peer is not heard, peer_check, peer_detail, peer_server, peer_findings,
# peer_records and peer_log.
read_peer() {
  local answer value type rest
  peer_delivery='' peer_check='' peer_detail='' peer_server='' peer_findings='' peer_records=() peer_log=
  answer=$(query_attribute "$SHARED_ATTRIBUTE")
  read_value_of "$NODE" "$answer"
  published=$value
  read_value_of "$PEER" "$answer"
  decode_peer "$value"
  while IFS=$TAB read -r type rest; do
    case $type in
      delivery) peer_delivery=$rest ;;
      check) [[ ! $rest =~ ^$CHECK_PATTERN$ ]] || peer_check=$rest ;;
      detail) peer_detail=$rest ;;
      server) [[ ! $rest =~ ^[a-z-]+$ ]] || peer_server=$rest ;;
      finding) peer_findings+=$rest$'\n' ;;
      record) peer_records+=("$rest") ;;
      log) peer_log+=$rest$'\n' ;;
      busy) note_load "$PEER" ;;
    esac
  done <peer-text
}

# Argument: this node's own findings. The file "own-text" holds the value that was last encoded, and then its text.
publish_to_peer() {
  local text value finding encoded=
  text=$(
    printf 'delivery\t' && delivery_state
    printf '%s\t%s\n' check "$own_check" detail "$check_detail" server "$own_server"
    while IFS= read -r finding; do
      printf 'finding\t%s\n' "$finding"
    done <<<"$1"
    print_reported_problems
    [ -z "$own_log" ] || printf 'log\t%s\n' "${own_log//$'\n'/$'\n'log$TAB}"
    ! has_own_load || echo busy
  )
  [ ! -e own-text ] || IFS= read -r -d '' encoded <own-text
  value=${encoded%%$'\n'*}
  if [ "$encoded" != "$value"$'\n'"$text"$'\n' ]; then
    value=$(gzip -n <<<"$text" | base64 -w 0)
    write_file own-text "$value"$'\n'"$text"
  fi
  [ "$value" = "$published" ] || write_attribute "$SHARED_ATTRIBUTE" "$value"
}

# What the peer has reported counts only once it has reached someone, unless this node cannot deliver either.
adopt_peer_records() {
  local record name
  [ "$peer_delivery" = works ] || [[ $own_delivery == fails || $own_delivery == broken ]] || return 0
  for record in "${peer_records[@]}"; do
    name=${record%%"$TAB"*}
    adopt_record "$name" "${record#*"$TAB"}" || continue
    [ "$name" != "$NEWS_PROBLEM" ] || { rm -f news news.fenced && mark_story_told; }
    # The peer is reporting, so it gets more time.
    rm -f waiting-since
  done
}

# The standby reports first: it sees the database as a client does, and it survives the active node.
is_first_reporter() {
  local failing='^(fails|broken)$'
  [ -n "$peer_delivery" ] || return 0
  if [[ $peer_delivery =~ $failing && ! $own_delivery =~ $failing ]]; then
    return 0
  elif [[ $own_delivery =~ $failing && ! $peer_delivery =~ $failing ]]; then
    return 1
  elif is_active "$own_check" && ! is_active "$peer_check"; then
    return 1
  elif is_active "$peer_check" && ! is_active "$own_check"; then
    return 0
  fi
  [ "$NODE" = "${NODES[0]}" ]
}
