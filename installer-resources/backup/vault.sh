# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# What the witness says about the backups that it protects. Both nodes ask, because an intruder might control one.

readonly VAULT_SILENT_SECONDS=900 WITNESS_FULL_BYTES=$((256 << 20))

# unchanged_since CHECK: prints since when this node has kept reading that check. The witness has its own clock.
unchanged_since() {
  local previous='' since last=0
  [ ! -s "$own/vault-check" ] || read -r previous since last <"$own/vault-check"
  [[ $previous == "$1" ]] && (($(now) - last <= VAULT_SILENT_SECONDS && last <= $(now))) || since=$(now)
  note "$own/vault-check" "$1" "$since" "$(now)" && echo "$since"
}

# A repository that does not answer changes nothing here. The list of backups reports it.
do_ask_vault() {
  local status check since lines
  [ -n "${vault_status:-}" ] || return 0
  status=$(timeout -k 1 100 "${backrest[@]}" --raw --ignore-missing repo-get "$vault_status" 2>/dev/null)
  (($? <= 1)) || return 0
  check=$(sed -nE 's/^checked ([0-9]{1,11})$/\1/p' <<<"$status")
  since=$(unchanged_since "${check:--}") || exit
  lines=$(sed -nE 's/^(attempt [0-9]{1,11}|tight [0-9]{1,18} [0-9]{1,18})$/vault-&/p' <<<"$status")
  (($(now) - since <= VAULT_SILENT_SECONDS)) || lines+=${lines:+$'\n'}"vault-stopped $since"
  note "$own/vault" "$lines"
}

is_witness_full() {
  [[ $(print_vault) =~ vault-tight\ ([0-9]+) ]] && ((10#${BASH_REMATCH[1]} < WITNESS_FULL_BYTES))
}

print_vault() {
  [[ -z ${vault_status:-} || ! -s $own/vault ]] || cat "$own/vault"
}
