# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# Continuing without the witness. A standby that cannot reach it promises on its own disk not to take over. That gives
# the active node leave to write alone. The nodes undo this in the opposite order.
# Each node publishes TOKEN/INTENT/PROMISE in a private Pacemaker attribute. A promise repeats the peer's token. A node
# changes its token only when it has no leave and the disks are equal, so a new token frees the peer.

readonly PROMISE_FILE=$STATE_DIRECTORY/promise
readonly ATTRIBUTE=futago-record
readonly MESSAGE_PATTERN='value="([0-9a-f-]+)/(keep|withdraw|none)/([0-9a-f-]+)"'
# With the intervals of report.sh and watch.sh, the active node has its leave within 30 s of the witness's failure.
readonly AWAY_SECONDS=12

token=- intent=none promise=- published=

has_promised() {
  [ -e "$PROMISE_FILE" ]
}

has_leave() {
  has_happened leave
}

# An earlier promise is overwritten in place, so that a failure cannot leave the file without a token.
# Argument: the peer's token, or "-".
store_promise() {
  mkdir -p "$STATE_DIRECTORY" && echo "$1" 1<>"$PROMISE_FILE" &&
    sync -d "$PROMISE_FILE" "$STATE_DIRECTORY" "${STATE_DIRECTORY%/*}" && promise=$1
}

restore_agreement() {
  { read -r token <"$RUN_DIRECTORY/token"; } 2>/dev/null || token=-
  has_promised || return 0
  read -r promise <"$PROMISE_FILE" || promise=-
  intent=withdraw
}

# A disk that has failed keeps metadata that looks current, and it might work again after a reboot.
promise_for_failed_disk() {
  has_promised || { store_promise - && intent=withdraw; }
}

witness_stays_away() {
  has_happened away && ! happened_within away "$AWAY_SECONDS"
}

follow_peer_promise() {
  if [ "$peer_intent $peer_promise" = "keep $token" ]; then
    has_leave || { note_event leave && log "$PEER cannot reach the witness, and has promised not to take over."; }
    return
  fi
  forget_event leave
  [ "$token" = - ] || [ "$peer_promise" = "$token" ] || return 0
  read_drbd_state
  ! is_mirroring || { read -r token </proc/sys/kernel/random/uuid && echo "$token" >"$RUN_DIRECTORY/token"; }
}

decide_own_promise() {
  read_drbd_state
  if [ "$role" = Secondary ] && witness_stays_away; then
    is_connected && [ "$peer_token" != - ] && [ "$intent $promise" != "keep $peer_token" ] || return 0
    store_promise "$peer_token" || return
    # A takeover that began before the promise was stored is void only if DRBD has connected since.
    read_drbd_state
    if is_connected; then intent=keep; else intent=withdraw; fi
  elif has_promised; then
    intent=withdraw
    [ "$peer_token" != - ] && [ "$peer_token" != "$promise" ] && is_mirroring || return 0
    rm "$PROMISE_FILE" && sync -d "$STATE_DIRECTORY"
    intent=none promise=-
  fi
}

negotiate() {
  local peer_token peer_intent peer_promise
  if [[ $(pacemaker attrd_updater --query --name "$ATTRIBUTE" --node "$PEER") =~ $MESSAGE_PATTERN ]]; then
    peer_token=${BASH_REMATCH[1]} peer_intent=${BASH_REMATCH[2]} peer_promise=${BASH_REMATCH[3]}
    follow_peer_promise
    decide_own_promise
  elif [[ $peer_disk =~ ^(Outdated|Inconsistent)$ ]]; then
    # DRBD needs no leave any more, and a new machine in the peer's place has promised nothing.
    forget_event leave
  fi
  [ "$token/$intent/$promise" != "$published" ] || return 0
  # Pacemaker would take a separate value that begins with a hyphen for options.
  pacemaker attrd_updater --private --name "$ATTRIBUTE" --update="$token/$intent/$promise" >/dev/null &&
    published=$token/$intent/$promise
}
