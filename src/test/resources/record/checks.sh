# shellcheck shell=bash disable=SC2154
# What a scenario can observe on the machines of cluster.sh. A check that fails ends the scenario.

# Argument: epoch, holders, data or stamp.
recorded() {
  local epoch holders data stamp
  # shellcheck disable=SC2034 # The argument names one.
  read -r _ epoch holders data stamp <"$RECORD" && echo "${!1}"
} 2>/dev/null

holders_are() {
  [ "$(recorded holders)" = "$1" ]
}

# Arguments: a node, and a pattern for its standing, the holders and its agreement.
status_is() {
  grep -Eqs "^[0-9]+ $2 *\$" "$MACHINES/$1/run/futago-record/status"
}

# Arguments: a node, a file in its directory.
has() {
  [ -e "$MACHINES/$1/$2" ]
}

has_promised() {
  has "$1" var/lib/futago-record/promise
}

has_leave() {
  [ -s "$MACHINES/$1/run/futago-record/leave" ]
}

has_rebooted() {
  has "$1" rebooted
}

not() {
  ! "$@"
}

fail() {
  echo "$1"
  tail -n 20 "$RECORD" "$MACHINES"/*/{log,attributes/*,run/futago-record/{status,witness-error}} 2>/dev/null
  exit 1
}

check() {
  "$@" || fail "Not true: $*"
}

await() {
  local deadline=$((SECONDS + 60))
  until "$@"; do
    ((SECONDS < deadline)) || fail "Timed out: $*"
    sleep 0.1
  done
}

# Arguments: a number of seconds on the nodes' clocks, and a command that must succeed all that time.
throughout() {
  local end=$(($(now) + $1))
  while (($(now) < end)); do
    check "${@:2}"
    sleep 0.1
  done
}

is_calm() {
  ! has_promised bob && ! has_rebooted alice && ! has bob outdated
}

# For longer than a promise takes.
stays_calm() {
  throughout 30 is_calm
}
