# shellcheck shell=bash
# Succeeds if this node has just seen the record name both nodes, and has neither a promise nor leave.
# A cluster without a witness has no record.
record_is_settled() {
  local now written standing holders agreement
  [ -e /usr/local/sbin/futago-record ] || return 0
  read -r now _ </proc/uptime
  { read -r written standing holders agreement </run/futago-record/status; } 2>/dev/null &&
    ((${now%.*} - written < 15)) && [[ $standing == holder && $holders == *,* && $agreement == none ]]
}
