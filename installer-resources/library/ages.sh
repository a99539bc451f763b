# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Ages that no wrong clock can raise, because only the time for which a machine was seen running counts. A ledger
# begins with the line "BOOT UPTIME ELAPSED". Each further line has a name, and ELAPSED at its first appearance.

# count_ages LEDGER NOW: reads lines of NAME and TIME, and prints lines of NAME and AGE, all in seconds. Only a new
# ledger believes the times.
count_ages() {
  local boot uptime previous='' ledger
  read -r boot </proc/sys/kernel/random/boot_id && IFS=. read -r uptime _ </proc/uptime || return
  [ ! -s "$1" ] || previous=$1
  ledger=$(awk -v previous="$previous" -v boot="$boot" -v uptime="$uptime" -v now="$2" '
    BEGIN {
      if (previous != "" && (getline <previous) > 0) elapsed = $3 + ($1 == boot && uptime > $2 + 0 ? uptime - $2 : 0)
      while (previous != "" && (getline <previous) > 0) born[$1] = $2
      printf "%-79s\n", sprintf("%s %.0f %.0f", boot, uptime, elapsed)
    }
    NF == 2 { printf "%s %.0f\n", $1, ($1 in born) ? born[$1] : (previous == "" && $2 < now + 0 ? $2 - now : elapsed) }') || return
  # On a full disk, the first line can still be overwritten.
  if ! { echo "$ledger" >"$1.$BASHPID" && mv -f "$1.$BASHPID" "$1"; } 2>/dev/null; then
    rm -f "$1.$BASHPID"
    [ -z "$previous" ] || echo "${ledger%%$'\n'*}" 1<>"$1"
  fi
  awk 'NR == 1 { elapsed = $3; next } { printf "%s %.0f\n", $1, elapsed - $2 }' <<<"$ledger"
}
