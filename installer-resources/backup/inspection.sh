# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# When the repository is inspected: every half hour, and at once after a restore or a drill has met damage.

readonly INSPECTION_MINUTES=30 INSPECTED=/run/futago-backup.inspected READING_JOB=/run/futago-backup.reading

# suspect UNIT...: names segments or backups. Any other word asks only for a look at what is missing.
suspect() {
  printf '%s\n' "$@" >>"$own/suspects"
}

# Prints the suspects as one word, with dots in between, and forgets them.
do_take_suspects() {
  [ -s "$own/suspects" ] || return 0
  { echo 0 && grep -Ex '[0-9A-FDI_-]+' "$own/suspects" | sort -u | head -n 20; } | paste -s -d .
  rm "$own/suspects"
}

# The standby passes its suspects on to the active node, whose timer then takes the backup that closes the hole.
root_inspect() {
  local own_suspects peer_suspects units
  own_suspects=$("$self" take_suspects)
  if ! is_here; then
    [ -z "$own_suspects" ] || tell suspects "$(now).$own_suspects"
    return
  fi
  peer_suspects=$(told suspects)
  [ "$peer_suspects" != "$(cat "$INSPECTED.suspects" 2>/dev/null)" ] || peer_suspects=
  [ -n "$own_suspects$peer_suspects" ] && [ ! -e "$notes/read-only" ] || return 0
  IFS=. read -r -a units <<<"$own_suspects.$peer_suspects"
  "$self" reread "${units[@]}" || return
  [ -z "$peer_suspects" ] || echo "$peer_suspects" >"$INSPECTED.suspects"
  [ ! -d /run/systemd/system ] || systemctl start --no-block futago-backup.service
}

# The reading is a job, so that no backup waits for it. Changed files have their own, because a large backup takes hours.
inspect_if_due() {
  [ ! -e "$notes/read-only" ] && [ -z "$(find "$INSPECTED" -mmin "-$INSPECTION_MINUTES" ! -newermt now 2>/dev/null)" ] || return 0
  "$self" check_archive >/dev/null && touch "$INSPECTED" || return 0
  is_job_running "$READING_JOB-changed" || start_job "$READING_JOB-changed" "$self" read_repository 1 </dev/null
  is_job_running "$READING_JOB" || start_job "$READING_JOB" "$self" read_repository '[23]' </dev/null
}
