# shellcheck shell=sh
# Prints the cluster's log lines around a time, with a line "--" at that time.
# Arguments: the time, in a form that date(1) reads.

# PostgreSQL can log statements, which can contain passwords. Of its lines, only fatal errors and known events of the
# server pass, and only their first parts.
without_statements() {
  awk '
    !/ (postgres[^ ]*|pgsql)\[[0-9]+\]: / && !/\]: \[[0-9]+-[0-9]+\] / { print; next }
    !/\]: \[[0-9]+-1\] / || !match($0, /[^ ]+:  /) { next }
    { event = substr($0, RSTART) }
    event ~ /^(FATAL|PANIC):/ { print }
    event ~ /^LOG:  (database system|starting|shutting|received|terminating|server process|all server|redo|could not)/ { print }
  '
}

journal() {
  journalctl --no-pager --quiet --output short-iso --since "@$1" --until "@$2" |
    grep -E '^[^ ]+ [^ ]+ (kernel|postgres|pgsql|corosync|pacemaker|drbd|crm-|fence_|futago-|IPaddr2|Filesystem)' |
    grep -v ' Setting futago-alert' |
    without_statements
}

if ! command -v journalctl >/dev/null; then
  [ -r /var/log/ha-log ] || exit 3
  without_statements </var/log/ha-log | tail -n 200
  exit 0
fi
at=$(date -d "$1" +%s) || exit
journal $((at - 120)) $((at - 1)).999999 | tail -n 60
echo --
journal "$at" $((at + 120)) | head -n 140
