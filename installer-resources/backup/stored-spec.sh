# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# The repository's copy of cluster.json, for a recovery without the control machine. pgBackRest encrypts it.

do_store_spec() {
  local said
  [ -s "$settings/cluster.json" ] && is_here && ! is_read_only || return 0
  said=$(timeout -k 1 100 "${backrest[@]}" repo-put "backup/$stanza/cluster.json" <"$settings/cluster.json" 2>&1) ||
    fail "$(gist "$said")"
}
