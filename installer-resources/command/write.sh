# Gives a file the content on standard input; prints `changed` or `unchanged`. Arguments: where to
# keep what was there, the path, user:group, mode, size in bytes, and a command that has to accept
# the new file first, if any.
futago_write() (
  umask 077
  target=$(futago_target "$2") || exit
  temporary=
  trap '[ ! -e "$temporary" ] || rm -f -- "$temporary"' EXIT
  trap 'exit 1' HUP INT TERM PIPE
  # What a run left that was killed, or a host that went down: nobody else is at work here.
  for leftover in "${target%/*}"/.futago.??????; do
    [ ! -e "$leftover" ] || rm -f -- "$leftover"
  done
  temporary=$(mktemp -- "${target%/*}/.futago.XXXXXX") && cat >"$temporary" || exit
  # A connection that broke off ends the input early.
  if ! [ "$(wc -c <"$temporary")" -eq "$5" ]; then
    echo "$2: the content arrived incomplete" >&2
    exit 1
  fi
  kept=$1 path=$2 owner=$3 mode=$4
  shift 5
  if [ $# != 0 ] && ! said=$("$@" "$temporary" 2>&1); then
    echo "$path is left as it was: $1 does not accept the new one: $said" >&2
    exit 1
  fi
  chown -- "$owner" "$temporary" && chmod -- "$mode" "$temporary" || exit
  if [ -e "$target" ] && cmp -s -- "$temporary" "$target"; then
    if [ "$(stat -c '%U:%G %a' -- "$temporary")" = "$(stat -c '%U:%G %a' -- "$target")" ]; then
      echo unchanged
      exit 0
    fi
    chown -- "$owner" "$target" && chmod -- "$mode" "$target" && echo changed
    exit
  fi
  # A host that loses its power a moment later has both files whole, or the old one.
  futago_keep "$kept" "$target" && sync && mv -f -- "$temporary" "$target" && echo changed
)
