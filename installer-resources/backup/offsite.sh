# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# The nodes' part in the off-site copy, which the witness makes. They have no login for its destination.

# A repository that does not answer changes nothing here, so the copy becomes overdue.
do_ask_offsite() {
  local status
  [ -n "${vault_status:-}" ] || return 0
  status=$(timeout -k 1 100 "${backrest[@]}" --raw --ignore-missing repo-get "${vault_status%/*}/offsite" 2>/dev/null)
  (($? > 1)) || note "$own/offsite" "$status"
}

print_offsite() {
  [[ -n ${vault_status:-} && -s $own/offsite ]] || return 0
  awk -v now="$(now)" '
    $1 == "error" { error = substr($0, 7); gsub(/[^[:print:]]/, " ", error) }
    NF == 2 && $2 ~ /^[0-9]+$/ && length($2) < 12 { time[$1] = $2 }
    END {
      if (!("copied" in time && "due" in time)) exit
      print "offsite-copied", time["copied"]
      if (error ~ /[^ ]/) print "offsite-error", error
      if (time["due"] < now + 0) print "offsite-overdue", time["due"]
      if ("rotate" in time && time["rotate"] < now + 0) print "offsite-unrotated", time["rotate"]
    }' "$own/offsite"
}

# prove_offsite REPOSITORY: on the node that has run the drill of the local backups.
root_prove_offsite() {
  local marker
  marker=$(newest_marker) || fail_with no-backup last
  if [ -e "$DELEGATED" ]; then is_here; else ! is_here; fi || return 0
  with_sandbox "$own/drill" off offsite_drill "$marker" "$1"
}

# offsite_drill MARKER REPOSITORY: its outcome says nothing about the local backups, and is not recorded.
do_offsite_drill() {
  alone restore
  backrest+=("--repo1-path=$2")
  make_copy "$own/drill" run_drill "$1"
}
