# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# What Pacemaker reports. Both nodes see the same, so these findings are not shared with the peer.

readonly QUERY_SECONDS=20 TIMED_OUT=124
readonly TAKEOVER_CHECK_SECONDS=60

declare -gA node_elements=() resource_elements=() promotion_scores=() monitored=()

# Arguments: an XML tag, an attribute. Sets value.
read_attribute() {
  value=
  [[ ! $1 =~ [[:space:]]$2=\"([^\"]*)\" ]] || value=${BASH_REMATCH[1]}
}

# Arguments: an XML tag, an attribute, a value.
has() {
  [[ $1 == *[[:space:]]"$2=\"$3\""* ]]
}

# Sets tags. Argument: XML. Bash would read a here-string with one system call for each character.
split_tags() {
  local - IFS='>'
  set -f
  # shellcheck disable=SC2206 # The splitting is the purpose.
  tags=($1)
}

# Reads the tags of crm_mon's XML in order. A tag's meaning depends on the node or resource that contains it.
parse_status() {
  local tags tag node='' resource='' history_of='' value
  controller='' has_quorum=false maintenance=false active_node='' blocked='' unmanaged='' has_history=false
  failures=() fence_events=()
  split_tags "$1"
  for tag in "${tags[@]}"; do
    tag=${tag#*<}
    case ${tag%%[[:space:]]*} in
      current_dc)
        read_attribute "$tag" name
        controller=$value
        ! has "$tag" with_quorum true || has_quorum=true
        ;;
      cluster_options) ! has "$tag" maintenance-mode true || maintenance=true ;;
      resource)
        read_attribute "$tag" id
        resource=$value
        resource_elements[$resource]=$tag
        ! has "$tag" blocked true || blocked=$resource
        ! has "$tag" managed false || unmanaged=$resource
        ;;
      /resource | /resources) resource= ;;
      node)
        read_attribute "$tag" name
        node=$value
        [[ $tag != *' online='* ]] || node_elements[$node]=$tag
        [ "$resource" != pgsql ] || ! is_started pgsql || active_node=$node
        ;;
      attribute)
        read_attribute "$tag" value
        ! has "$tag" name master-drbd || promotion_scores[$node]=$value
        ;;
      resource_history)
        read_attribute "$tag" id
        history_of=$value has_history=true
        ;;
      operation_history)
        # A monitor from before the last start or change of role has been canceled.
        [[ ! $tag =~ \ task=\"(start|stop|promote|demote)\" ]] || monitored[$node/$history_of]=
        [[ $tag != *' interval="'[1-9]* ]] || monitored[$node/$history_of]=true
        ;;
      failure) failures+=("$tag") ;;
      fence_event) fence_events+=("$tag") ;;
    esac
  done
  [ -z "$active_node" ] || node_has "$active_node" online true || active_node=
}

node_has() {
  has "${node_elements[$1]:-}" "$2" "$3"
}

is_started() {
  has "${resource_elements[$1]:-}" role Started && has "${resource_elements[$1]}" failed false
}

both_nodes_run_resources() {
  local node
  for node in "${NODES[@]}"; do
    node_has "$node" online true && node_has "$node" standby false || return 1
  done
}

check_node() {
  local node=$1
  if node_has "$node" unclean true && [ -n "${resource_elements[fence_$node]:-}" ]; then
    report "node:$node" "$URGENT" "cluster.finding.not-fenced" "$node"
  elif node_has "$node" online false && [ "$connection" = Connected ]; then
    # Its machine is up, because its DRBD answers.
    report "node:$node" "$TODAY" "health.pacemaker-hangs" "$node"
  # Pacemaker also marks a node that is still joining as "standby".
  elif node_has "$node" online false || node_has "$node" pending true; then
    report_since "node:$node" "$TODAY" "$now" "cluster.finding.offline" "$node"
  elif node_has "$node" standby true; then
    report "node:$node" "$TODAY" "cluster.finding.standby" "$node"
  else
    report_ok "node:$node"
    ! node_has "$node" maintenance true || report cluster:management "$TODAY" "cluster.finding.maintenance" "$node"
  fi
}

# The peer monitors a node's fence device, so that needs both nodes.
check_fence_device() {
  local node=$1
  [ -n "${resource_elements[fence_$node]:-}" ] && both_nodes_run_resources || return 0
  if is_started "fence_$node" && [[ ${failures[*]} != *"op_key=\"fence_${node}_"* ]]; then
    report_ok "fencing:$node"
  else
    report "fencing:$node" "$TODAY" "cluster.finding.switch" "$node"
  fi
}

check_management() {
  if $has_quorum; then
    report_ok cluster:quorum
  # A node that keeps serving has a finding about the witness instead.
  elif ! serves_without_quorum; then
    report cluster:quorum "$TODAY" "cluster.finding.no-quorum"
  fi
  if $maintenance; then
    report cluster:management "$TODAY" "cluster.finding.maintenance-mode"
  elif [ -n "$blocked" ]; then
    report cluster:management "$TODAY" "cluster.finding.blocked" "$blocked"
  elif [ -n "$unmanaged" ]; then
    report cluster:management "$TODAY" "cluster.finding.unmanaged" "$unmanaged"
  elif has "${resource_elements[pgsql]:-}" target_role Stopped; then
    report cluster:management "$TODAY" "cluster.finding.group-disabled" group_pgsql
  else
    report_ok cluster:management
  fi
}

check_constraints() {
  local id value
  constraints=$(timeout "$QUERY_SECONDS" cibadmin --query --scope constraints 2>/dev/null) || return 0
  if [[ $constraints =~ \<rsc_location[^\>]*\ id=\"(cli-[^\"]*)\"[^\>]* ]]; then
    id=${BASH_REMATCH[1]}
    read_attribute "${BASH_REMATCH[0]}" rsc
    report cluster:constraint "$TODAY" "cluster.finding.left-behind" "$id" "$value" \
      "crm_resource --clear --resource $value"
  elif [[ ! $constraints =~ \<rsc_location[^\>]*\ id=\"(drbd-fence[^\"]*)\" ]]; then
    report_ok cluster:constraint
  elif $replicating; then
    report cluster:constraint "$TODAY" "cluster.finding.fence-left" "$active_node" "${BASH_REMATCH[1]}"
  fi
}

# Prints yes if the scheduler would start PostgreSQL on $1 after the loss of the active node, no if not.
ask_scheduler() {
  local outcome started="[[:space:]]pgsql[[:space:]][^"$'\n'"]*Started $1([[:space:]]|\$)"
  outcome=$(CIB_shadow_dir=$RUN_DIRECTORY timeout "$QUERY_SECONDS" nice \
    crm_simulate --live-check --simulate --node-down "$active_node" 2>/dev/null) || return 0
  [[ $outcome == *'Revised '[Cc]'luster '[Ss]'tatus'* ]] || return 0
  if [[ ${outcome##*Revised } =~ $started ]]; then echo yes; else echo no; fi
}

scheduler_answer() {
  local asked=0 answer=
  [ ! -s takeover ] || read -r asked answer <takeover
  if [ "$answer" != yes ] || ((uptime - asked >= TAKEOVER_CHECK_SECONDS)); then
    answer=$(ask_scheduler "$1")
    write_file takeover "$uptime $answer"
  fi
  echo "$answer"
}

# Only asked if no other finding already says why the standby cannot take over.
check_takeover() {
  local standby=${NODES[0]} watched
  [ "$active_node" != "$standby" ] || standby=${NODES[1]}
  if ((${#promotion_scores[@]} > 0)) && [[ ${promotion_scores[$standby]:-} != [1-9I]* ]]; then
    report cluster:takeover "$TODAY" "cluster.finding.no-promotion" "$standby" drbd \
      "crm_resource --cleanup --resource ms_drbd"
    return
  fi
  for watched in "$active_node/"{pgsql,ipaddr,filesystem,drbd} "$standby/drbd"; do
    if $has_history && [ -z "${monitored[$watched]:-}" ]; then
      report cluster:takeover "$TODAY" "health.unmonitored" "${watched#*/}" "${watched%/*}"
      return
    fi
  done
  case $(scheduler_answer "$standby") in
    yes) report_ok cluster:takeover ;;
    no) report cluster:takeover "$TODAY" "health.no-takeover" "$standby" "$active_node" ;;
    *) report_timeout cluster:takeover "health.takeover-unknown" "$standby" "$active_node" ;;
  esac
}

cluster_findings() {
  local node constraints=
  for node in "${NODES[@]}"; do
    check_node "$node"
    check_fence_device "$node"
  done
  check_management
  check_constraints
  check_survivor
}

# The file "membership" holds: member, outsider or unknown; the active node; whether the peer is online, and whether
# it still has to be fenced.
write_membership() {
  local peer_online=false peer_unclean=false
  ! node_has "$PEER" online true || peer_online=true
  ! node_has "$PEER" unclean true || peer_unclean=true
  write_file membership "$1 ${active_node:--} $peer_online $peer_unclean"
}

check_cluster() {
  local xml status findings active_node='' replicating=false
  xml=$(timeout "$QUERY_SECONDS" crm_mon --one-shot --inactive --output-as=xml 2>/dev/null)
  status=$?
  if ((status == TIMED_OUT)); then
    write_membership unknown
    write_file node.found "$(report_timeout "monitoring:pacemaker-$NODE" "health.pacemaker-hangs" "$NODE")"
    return
  fi
  parse_status "$xml"
  if [ -z "$controller" ]; then
    write_membership outsider
    write_file node.found "$(report_ok "monitoring:pacemaker-$NODE")"
    if [[ $xml == *'<current_dc '* ]]; then
      report cluster:quorum "$TODAY" "cluster.finding.no-dc"
    else
      report "node:$NODE" "$TODAY" "cluster.finding.not-running" "$NODE" "$START_COMMAND"
    fi
    return
  fi
  if $has_quorum || serves_without_quorum; then write_membership member; else write_membership outsider; fi
  observe_drbd
  write_file node.found "$(node_findings)"
  collect_news
  findings=$(cluster_findings)
  echo "$findings"
  if [ -n "$active_node" ] && $replicating && [[ ! $findings =~ (node|cluster):[^$TAB]*${TAB}[1-9] ]]; then
    check_takeover
  fi
}
