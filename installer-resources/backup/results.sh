# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Failures and locks. A failure goes to standard error, because the state files store its text.

# fail_with CODE [DETAIL]
fail_with() {
  local detail=${2:-}
  fail "[$1] ${detail//[[:cntrl:]]/ }"
}

# alone backup|restore [COMMAND...]: waits until no other work of that kind runs on this node, and repeats the command
# meanwhile.
alone() {
  alone_within 43200 "$@" || fail_with busy "$1"
}

# alone_within SECONDS backup|restore [COMMAND...]
alone_within() {
  local deadline=$((SECONDS + $1))
  shift
  exec 9>"$own/$1.lock" || exit
  flock --nonblock 9 && return
  result "waiting-for-$1"
  until "${@:2}"; flock --timeout 2 9; do
    ((SECONDS < deadline)) || return 1
  done
}

need_database() {
  is_here || fail_with not-here "the replicated disk is not mounted on this node"
}

# Joins the lines of standard input with commas.
comma_separated() {
  awk '{ printf "%s%s", (NR > 1 ? ", " : ""), $0 }'
}
