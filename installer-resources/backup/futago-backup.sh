#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# futago-backup VERB [WORD...] calls do_VERB as postgres, or root_VERB as root, of the files in {{parts}}.
set -u -o pipefail
shopt -s nullglob
umask 077
export LC_ALL=C PATH={{programs}}:/usr/sbin:/usr/bin:/sbin:/bin
self={{self}} settings={{settings}} stanza={{stanza}}
mount={{mount}} port={{port}} at={{at}} keep_days={{keepDays}}
data=$mount/data
# What is known of the backups moves with the database; a proof stays on the node that made it.
notes=$mount/futago-backup own={{own}}
vault_status={{vaultStatus}}
proof=$own/proof-{{place}}

fail() { echo "futago-backup: $*" >&2; exit 1; }
now() { printf '%(%s)T' -1; }
is_here() { [[ $(</proc/mounts) == *" $mount "* ]]; }

# note FILE WORD...: whole or not at all.
note() { echo "${*:2}" >"${1%/*}/.new$$" && mv -f "${1%/*}/.new$$" "$1"; }

# trouble WORK WORDS: keeps since when that work fails.
trouble() {
  local since
  [ ! -s "$notes/trouble-$1" ] || read -r _ _ since _ <"$notes/trouble-$1"
  note "$notes/trouble-$1" trouble "$1" "${since:-$(now)}" "$2"
}
untroubled() { [ ! -e "$notes/trouble-$1" ] || rm -f "$notes/trouble-$1"; }

# A program's complaint on one line.
gist() {
  local words text=${1#*ERROR: }
  read -r -a words <<<"${text//[[:cntrl:]]/ }"
  printf '%.1500s' "${words[*]:-no answer in time}"
}

# Backups are named by the time, which must not go back in autumn.
backrest=(env TZ=UTC pgbackrest "--config-path=$settings" "--stanza=$stanza")
do_pgbackrest() {
  if [[ " $* " =~ \ (backup|expire)\  ]] && has_host; then at_host "$@"; else "${backrest[@]}" "$@"; fi
}

cd / || exit
verb=${1:-state}
shift
if [ "$EUID" = 0 ] && ! grep -q "^root_$verb()" {{parts}}/*.sh; then
  HOME=$own exec setpriv --reuid postgres --regid postgres --init-groups "$self" "$verb" "$@"
fi
# A replay calls "fetch" for each WAL segment.
if [ "$verb" = fetch ]; then parts=({{parts}}/launcher.sh); else parts=({{parts}}/*.sh); fi
for part in "${parts[@]}"; do . "$part"; done
if [ "$EUID" = 0 ]; then
  "root_$verb" "$@"
else
  [ "$verb" != serve ] || use_programs_of "$1/data"
  "do_$verb" "$@"
fi
