#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# futago-alert VERB [WORD...] calls do_VERB of the files in {{parts}}.
set -u -o pipefail
shopt -s nullglob
umask 077
export LC_ALL=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin
# It works in memory, for a disk that is full or broken has to be told of, too.
run=/run/futago-alert own={{own}} secrets={{secrets}} tab=$'\t'

now() { printf -v now '%(%s)T' -1; }
when() { [ "$1" != 0 ] && printf '%(%F %H:%M %Z)T' "$1" || printf –; }
is_here() { [[ $(</proc/mounts) == *" $mount "* ]]; }
answers() { timeout 5 bash -c ': <"/dev/tcp/$0/$1"' "$@" 2>/dev/null; }
note() { printf '%s\n' "$2" >"$1.$BASHPID" && mv -f "$1.$BASHPID" "$1"; }

# What was told, and what waits to be sent, outlives a boot.
keep() { flock "$run/keep.lock" sh -c 'tar -cf "$0.new" ledger ways outbox && sync "$0.new" && mv "$0.new" "$0"' "$own/kept"; }

# found TOPIC RANK TEXT [VALUE...]. Ranks: 20 within a week, 30 today, 40 at once. "found TOPIC 0" says that all is well
# with it; a topic of which nobody says anything stays as it is.
found() {
  local line=$1$tab$2$tab${since:-0} value
  for value in "${@:3}"; do value=${value//[[:cntrl:]]/ } && value=${value:0:600} && line+=$tab${value:--}; done
  printf '%s\n' "$line"
}

# say TEXT [VALUE...]: in the cluster's language. A value stays as it is, unless it is the name of a cause.
say() {
  local rest=${words[$1]:-$1} at value
  while [[ $rest =~ \{([0-9])\} ]]; do
    at=$((BASH_REMATCH[1] + 2)) && value=${!at:-}
    printf %s "${rest%%"$BASH_REMATCH"*}"
    rest=${rest#*"$BASH_REMATCH"}
    [[ ! $value =~ ^alerts\.cause\.[a-z]+$ ]] || value=${words[$value]:-}
    printf %s "$value"
  done
  printf '%s\n' "$rest"
}

# do_look NAME: one of the looks that may take long or hang. Each is made once at a time, and nobody waits for it.
do_look() { { flock -n 9 && now && "look_$1" >"$1.new" && mv "$1.new" "$1.seen"; } 9>"$1.lock"; }

# What the service runs.
do_watch() {
  local round way
  for ((round = 0; ; round++)); do
    (do_round)
    for way in "${ways[@]}"; do (do_send "$way" "$round" &); done
    (do_look data &)
    ((round % 3)) || (do_look repository &)
    ((round % 6)) || (do_look others &)
    ((round % 360 != 180)) || (do_look system &)
    sleep 10
  done
}

# What Futago asks: how the ways fare, and what only this program looks at.
do_state() {
  local way
  for way in "${ways[@]}"; do echo "way$tab$way$tab$(cat "ways/$way" 2>/dev/null || echo untried)"; done
  if [ -n "$(find round -mmin -3 2>/dev/null)" ]; then
    cat /dev/null ./*.seen | sed -n "/^[^$tab]*$tab[2-4].$tab[0-9]*${tab}alerts\./s/^/found$tab/p"
  else
    echo "found$tab$(found "watcher-$me" 35 "alerts.silent" "$me")"
  fi
  echo end
}

for part in {{parts}}/*.sh; do . "$part"; done
[ -d "$run" ] || { mkdir -p "$run/ways" "$run/outbox" && : >>"$run/ledger" && { [ ! -s "$own/kept" ] || tar -xf "$own/kept" -C "$run"; }; }
cd "$run" && now || exit
"do_${1:-state}" "${@:2}"
