# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# What clients get, from the checks that futago-health makes on both nodes. A check is "RESULT ACTIVE NETWORK".
# "futago status" applies the same rules; src/test/resources/cluster/client-access.csv tests both.

readonly HEALTH_STALE_SECONDS=20 HEALTH_TIMEOUT_SECONDS=10
# A resolved message needs a success that is at most this old.
readonly FRESH_SECONDS=4
readonly CHECK_PATTERN='(ok|no-answer|rejected|read-only|stalled|denied) (true|false) (ok|silent|lost)'
declare -grA NETWORK_RANK=([lost]=0 [silent]=1 [ok]=2)
declare -grA ACCESS_BY_RESULT=([no-answer]=down [rejected]=rejecting [read-only]=read-only [stalled]=stalled)
# What to say of an outage, by the resource agent's observation of the server.
declare -grA OUTAGE_TEXTS=([hung]="health.down.hung" [busy-lock]="health.down.lock" [busy-load]="health.down.load"
  [busy-recovery]="health.down.recovery")

# Sets own_check, which is empty if futago-health is not running, and the other fields of its status.
read_health() {
  local fields=() field written=0
  own_check='' check_since=0 checked=0 own_server=unknown check_detail=
  [ ! -s "$HEALTH_DIRECTORY/status" ] || IFS=$TAB read -r -a fields <"$HEALTH_DIRECTORY/status"
  for field in "${fields[@]}"; do
    case $field in
      'uptime '*) written=${field#* } ;;
      'state '*) own_check=${field#* } ;;
      'since '*) check_since=${field#* } ;;
      'checked '*) checked=${field#* } ;;
      'server '*) own_server=${field#* } ;;
      'detail '*) check_detail=${field#* } ;;
    esac
  done
  ((uptime - written <= HEALTH_STALE_SECONDS)) || own_check=
}

is_active() {
  [[ $1 == *' true '* ]]
}

# Arguments: the active node's check, the standby's check or nothing.
judge_with_active() {
  local result=${1%% *} rank=${NETWORK_RANK[${1##* }]} standby_result=${2%% *} standby_rank
  if [ "$result" = no-answer ] && [ "$standby_result" = ok ]; then
    echo partial
  elif [ "$result" != ok ]; then
    echo "${ACCESS_BY_RESULT[$result]}"
  elif [[ $1 == *' lost' ]]; then
    echo down
  elif [[ $standby_result =~ ^(ok|)$ ]]; then
    echo writable
  elif [ "$standby_result" != no-answer ]; then
    echo "${ACCESS_BY_RESULT[$standby_result]}"
  else
    standby_rank=${NETWORK_RANK[${2##* }]}
    case $((standby_rank - rank)) in
      -*) echo writable ;;
      0) echo partial ;;
      *) echo down ;;
    esac
  fi
}

# A node that has lost the client network knows nothing about the database.
judge_without_active() {
  local check result
  for result in ok rejected read-only stalled no-answer; do
    for check; do
      if [[ $check == "$result "* && $check != *' lost' ]]; then
        echo "${ACCESS_BY_RESULT[$result]:-answering}"
        return
      fi
    done
  done
  echo unknown
}

# Arguments: two checks, each of which might be empty. Prints writable, answering, unknown, partial, rejecting,
# read-only, stalled or down.
judge_access() {
  local first=$1 second=$2 verdict both
  [[ $first != 'denied '* ]] || first=
  [[ $second != 'denied '* ]] || second=
  if is_active "$first" && is_active "$second"; then
    # In a split brain, the better side counts.
    both="$(judge_with_active "$first" '') $(judge_with_active "$second" '')"
    for verdict in writable rejecting read-only stalled down; do
      [[ $both != *"$verdict"* ]] || break
    done
    echo "$verdict"
  elif is_active "$first"; then
    judge_with_active "$first" "$second"
  elif is_active "$second"; then
    judge_with_active "$second" "$first"
  else
    judge_without_active "$first" "$second"
  fi
}

# Arguments: a verdict, the observation of the server. The observation can explain why the two checks disagree.
settle_access() {
  case "$1 $2" in
    'partial serving-others') echo writable ;;
    'partial serving' | 'partial refused-login' | 'partial unknown') echo partial ;;
    'partial '*) echo down ;;
    *) echo "$1" ;;
  esac
}

# Prints when the failure began, but no time before this program started; 0 if that is unknown.
failure_start() {
  local started
  started=$(read_number started) || started=0
  if [[ ! $own_check =~ ^(ok|denied|$) ]]; then
    echo $((now - uptime + (check_since > started ? check_since : started)))
  elif [ "$access" = stalled ]; then
    echo $((now - HEALTH_TIMEOUT_SECONDS))
  else
    echo 0
  fi
}

# Without a witness, a node keeps its quorum in a partition. Only fencing then shows that the peer is off.
peer_might_be_active() {
  [ -z "$WITNESS" ] && [ "$standing $peer_online" = 'member false' ] && { ! $IS_PROTECTED || [ "$peer_unclean" = true ]; }
}

# Such a node cannot tell an outage from its own isolation, and neither can one that is outside the cluster.
is_isolated() {
  [ -z "$peer_delivery" ] && ! is_active "$own_check" && { [ "$standing" = outsider ] || peer_might_be_active; }
}

report_access() {
  local failing=$NODE answering=$PEER detail=$peer_detail
  [[ $own_check != 'ok '* ]] || failing=$PEER answering=$NODE
  [[ -z $own_check || ${ACCESS_BY_RESULT[${own_check%% *}]:-} != "$access" ]] || detail=$check_detail
  local finding=(database:access "$URGENT" 0)
  [ "$access" = writable ] || finding[2]=$(failure_start)
  if [[ $access =~ ^(down|stalled)$ ]] && writes_await_record; then
    report_since "${finding[@]}" "cluster.finding.record-awaited" "$NODE" "$PEER"
    return
  fi
  case $access in
    down)
      if is_isolated; then
        report_since "${finding[@]}" "health.down.isolated" "$VIRTUAL_IP" "$NODE" "$PEER"
      else
        report_since "${finding[@]}" "${OUTAGE_TEXTS[$server]:-"health.down"}" "$VIRTUAL_IP"
      fi
      ;;
    partial) report_since "${finding[@]}" "health.partial" "$VIRTUAL_IP" "$answering" "$failing" ;;
    rejecting) report_since "${finding[@]}" "health.rejecting" "$detail" ;;
    read-only) report_since "${finding[@]}" "health.read-only" "$detail" ;;
    stalled) report_since "${finding[@]}" "health.stalled" ;;
    # Only a confirmed write resolves the problem. Until then, this lets a second outage be reported.
    answering) [[ ${ledger[database:access]:-} != *"$TAB"health.down* ]] || report_ok database:access ;;
    writable) report_ok database:access ;;
  esac
}

report_client_network() {
  local node=$1 check=$2 other=$3
  [ -n "$check" ] || return 0
  if [[ $check == *' lost' || ($check == *' silent' && $other == *' ok') ]]; then
    report "network:clients-$node" "$TODAY" "alerts.client-network" "$node"
  else
    report_ok "network:clients-$node"
  fi
}

report_blocked_standby() {
  local standby=$NODE
  ! is_active "$own_check" || standby=$PEER
  if $standby_is_blocked; then
    report monitoring:standby-blocked "$TODAY" "health.standby-blocked" "$standby"
  else
    report_ok monitoring:standby-blocked
  fi
}

# Both nodes compute these from the same two checks.
database_findings() {
  report_access
  report_blocked_standby
  report_client_network "$NODE" "$own_check" "$peer_check"
  report_client_network "$PEER" "$peer_check" "$own_check"
}

# This node's futago-health, and the warnings that it has found.
health_findings() {
  local file
  case $own_check in
    '')
      report_silent_service futago-health "monitoring:health-$NODE" "health.stopped" "$NODE"
      return
      ;;
    'denied '*)
      if [ "$check_detail" = 'timeout expired' ]; then
        report_cluster_timeout "monitoring:health-$NODE" "health.login-waits" "$NODE"
      else
        report "monitoring:health-$NODE" "$TODAY" "health.denied" "$NODE" "$check_detail"
      fi
      ;;
    *) report_ok "monitoring:health-$NODE" ;;
  esac
  report_ok {disk:read-only,disk:inodes,disk:unmounted,failover:forced-stop,cluster:readiness}-"$NODE"
  report_ok {replication:comparison,monitoring:rollback}-"$NODE"
  if is_active "$own_check"; then
    report_ok capacity:{connections,wraparound,slot,invalid-index}
    report_ok cluster:{configuration,fallback} monitoring:{limited,local-login,unchecked}
  fi
  for file in "$HEALTH_DIRECTORY"/*.warnings; do
    [ ! -s "$file" ] || report_warnings <"$file"
  done
}

# Reads futago-health's warnings and events from standard input.
report_warnings() {
  local fields severity warning problem
  while IFS=$TAB read -r -a fields; do
    if [ "${fields[0]}" = event ]; then
      report_event "${fields[@]:1}"
      continue
    fi
    severity=$TODAY
    [ "${fields[2]}" != now ] || severity=$URGENT
    warning=${WARNINGS[${fields[1]}]:-}
    problem=${warning% *}
    [[ $problem != *- ]] || problem+=$NODE
    [ -z "$warning" ] || report "$problem" "$severity" "${warning#* }" "${fields[@]:3}"
  done
}

writes_are_confirmed() {
  [ "$access" = writable ] && { [[ $own_check != 'ok '* ]] || ((uptime - checked <= FRESH_SECONDS)); }
}
