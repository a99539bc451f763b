# Written by Futago. What Pacemaker, Corosync and DRBD say on this node.

# element START: the first of crm_mon's that begins so. value NAME: one of its attributes, in $value.
element() { [[ $seen =~ \<$1[^\>]*\> ]] && element=$BASH_REMATCH; }
value() { [[ $element =~ \ $1=\"([^\"]*)\" ]] && value=${BASH_REMATCH[1]} || value=; }
is() { element "$1" && [[ $element == *" $2=\"$3\""* ]]; }

# Sets $seen, $dc, and $on: where the database runs.
ask_pacemaker() {
  dc= on=
  seen=$(timeout 20 crm_mon -1 -r --output-as=xml 2>/dev/null) || seen=$?
  is current_dc present true && value name && dc=$value || return 0
  [[ $seen =~ '<resource id="pgsql" '[^\>]*' role="Started" '[^\>]*' failed="false"'[^\>]*\>[[:space:]]*'<node name="'([^\"]*) ]] &&
    on=${BASH_REMATCH[1]} && ! is "node name=\"$on\"" online false || on=
}

# Whatever is the matter cannot wait while the database is down.
serious() { found service $(($1 + (${#on} ? 0 : 10))) "${@:2}"; }

look_cluster() {
  local node id
  # A node that is too busy to answer tells nothing.
  [ "$seen" != 124 ] || return 0
  [[ $seen == *"<current_dc "* ]] || { serious 38 "cluster.finding.not-running" "$me" "$start"; return; }
  [ -n "$dc" ] || { serious 38 "cluster.finding.no-dc"; return; }
  for node in "${nodes[@]}"; do
    if is "node name=\"$node\"" unclean true && element "resource id=\"fence_$node\""; then
      found service 49 "cluster.finding.not-fenced" "$node"
    elif is "node name=\"$node\"" online false; then serious 39 "cluster.finding.offline" "$node" "$start"
    elif is "node name=\"$node\"" standby true; then serious 36 "cluster.finding.standby" "$node"
    elif is "node name=\"$node\"" maintenance true; then serious 36 "cluster.finding.maintenance" "$node"
    elif [[ $seen == *'"master-drbd"'* && ! $seen =~ "<node name=\"$node\">"[[:space:]]*(\<attribute\ [^\>]*\>[[:space:]]*)*'<attribute name="master-drbd" value="'[1-9I] ]]; then
      found service 31 "cluster.finding.no-promotion" "$node" drbd "crm_resource --cleanup --resource ms_drbd"
    fi
    # The other node asks a switch every minute.
    element "resource id=\"fence_$node\"" && [[ $seen != *' online="false"'* && $seen != *' standby="true"'* ]] || continue
    if [[ $element == *' role="Started"'*' failed="false"'* && $seen != *"<failure op_key=\"fence_${node}_"* ]]; then found "switch-$node" 0
    else found "switch-$node" 30 "cluster.finding.switch" "$node"
    fi
  done
  is current_dc with_quorum true || serious 38 "cluster.finding.no-quorum"
  if is cluster_options maintenance-mode true; then serious 37 "cluster.finding.maintenance-mode"
  elif element 'resource [^>]* blocked="true"'; then value id && serious 38 "cluster.finding.blocked" "$value"
  elif element 'resource [^>]* managed="false"'; then value id && serious 35 "cluster.finding.unmanaged" "$value"
  fi
  local seen=$seen$(timeout 20 cibadmin --query --scope constraints)
  element 'rsc_location [^>]*id="cli-' && value id && id=$value && value rsc &&
    found service 32 "cluster.finding.left-behind" "$id" "$value" "crm_resource --clear --resource $value"
  element 'rsc_location [^>]*id="drbd-fence' && value id && found service 30 "cluster.finding.fence-left" "$on" "$value"
  [ -n "$on" ] || ! element 'resource id="pgsql" [^>]* target_role="Stopped"' || serious 31 "cluster.finding.group-disabled" group_pgsql
  [ -n "$on" ] && found service 0 || serious 30 "cluster.finding.group-stopped" group_pgsql
}

# Each node knows best how its own disk, its vote and its links are.
look_here() {
  local link disk said
  link=$(timeout 20 drbdadm cstate "$resource" 2>/dev/null) && disk=$(timeout 20 drbdadm dstate "$resource") || link=Unconfigured disk=
  case $link/$disk in
  Unconfigured/*) serious 33 "cluster.finding.drbd-down" "$me" "$resource" ;;
  */Diskless/* | */Failed/*) serious 37 "storage.disk-failed" "$me" "${disk%/*}" "$resource" ;;
  StandAlone/*) serious 35 "cluster.finding.drbd-stand-alone" "$me" "$resource" ;;
  SyncTarget/* | Connected/Inconsistent/UpToDate) serious 32 "cluster.finding.drbd-syncing" "$me" ;;
  Connected/UpToDate/* | SyncSource/* | Verify?/*) ;;
  Connected/* | PausedSync?/*) [[ $disk == UpToDate/* ]] || serious 35 "cluster.finding.drbd-disk" "$me" "${disk%/*}" ;;
  *) serious 34 "cluster.finding.drbd-not-connected" "$me" "$link" ;;
  esac
  if [ -n "$witness" ] && said=$(timeout 20 corosync-quorumtool -s; :) && [[ $said =~ Expected\ votes:\ +3 ]]; then
    [[ $said =~ \ 0\ +1\ +Qdevice ]] && found witness 0 || found witness 30 "cluster.finding.witness-missed" "$witness" "$me"
  fi
  if ((${#networks[@]})) && said=$(timeout 20 corosync-cfgtool -s; :); then
    case $said in
    *'ID 0'*disconnected*'ID 1'*disconnected*) ;;
    *'ID 0'*disconnected*'ID 1'*) found network 30 "cluster.finding.first-network-down" "${networks[0]}" ;;
    *'ID 1'*disconnected*) found network 30 "cluster.finding.second-network-down" "${networks[1]}" ;;
    *'ID 1'*) found network 0 ;;
    esac
  fi
}

# What has happened and is over: the database has moved, something has failed and was started again.
gather_news() {
  local rest=$seen listed= op node task
  [ -n "$dc" ] || return 0
  [[ -z $on || $on == "$was_on" || $was_on == - ]] || news+=" $(say "alerts.moved" "$was_on" "$on")" moved=1 news_at=$now
  was_on=${on:-$was_on}
  while [[ $rest =~ '<failure op_key="'[^\>]*\> ]]; do
    element=$BASH_REMATCH rest=${rest#*"$BASH_REMATCH"}
    value op_key && op=$value && value node && node=$value && value task && task=$value && value call
    listed+=",$op/$node/$value"
    [[ $op != fence_* && $failed, != *",$op/$node/$value,"* ]] || continue
    value exitstatus && news+=" $(say "cluster.finding.failed-action" "${op%_"$task"_*}" "$task" "$node" "$value")" news_at=$now
  done
  failed=-${listed//[[:cntrl:]]/} news=${news//[[:cntrl:]]/ }
  ((${#news} < 600)) || news="- …${news: -500}"
}
