# Written by Futago. What is told, and when. One node speaks for both, and both have the ledger of what was told.

# The nodes hear each other by private attributes, which Pacemaker does not act upon (attrd_updater(8)).
share() { timeout 20 attrd_updater --private --name "$1" --update "$2" 2>/dev/null; }
heard() { [[ $(timeout 20 attrd_updater --query --all --name "$1" 2>/dev/null) =~ "host=\"$2\" value=\""([0-9A-Za-z+/=]+)\" ]] && echo "${BASH_REMATCH[1]}"; }
do_hush() { timeout 20 attrd_updater --private --name futago-alert --delete 2>/dev/null || :; }

# A topic that has had ten messages in a short time is told of once an hour at most, until it has cooled down.
heat() { hot=$(((hot > now ? hot : now) + 7200)); }
is_hot() { ((hot - now > 9 * 7200)); }

# weigh TOPIC RANK SINCE TEXT VALUE...: a trouble is told when it has lasted a minute or has become graver, again after a
# day, then weekly, and when it is over.
weigh() {
  local began steady well told due hot worst what rank=$2 by=("alerts.week" "alerts.today" "alerts.now")
  IFS=$tab read -r began steady well told due hot worst what <<<"${ledger[$1]:-0${tab}0${tab}0${tab}0${tab}0${tab}0${tab}0$tab-}"
  if ((rank)); then
    ((began)) || began=$(($3 && $3 < now ? $3 : now)) steady=$began
    ((steady && steady <= now && !(told && rank > worst))) || steady=$now
    ((told)) || ((rank <= worst)) || what=$(say "${@:4}")
    well=0 worst=$((told || rank > worst ? rank : worst))
    if ((rank > told && (now - steady >= 60 || !told && now - began >= 600))); then
      what=$(say "${@:4}") told=$rank due=$((now + 86400)) && heat
      tell "$rank" "$what" "$(say "${by[rank / 10 - 2]}" "$(say "$4.cure" "${@:5}")")"
    elif ((told && now >= due)); then
      due=$((now + 7 * 86400))
      tell "$rank" "$(say "alerts.still" "$(say "${@:4}")" "$(when "$began")")" "$(say "${by[rank / 10 - 2]}" "$(say "$4.cure" "${@:5}")")"
    elif ((told)); then
      open+=("$1" "$2")
    fi
  elif ((began)); then
    ((well && well <= now)) || well=$now steady=0
    if ((now - well >= 20)) && { ! is_hot || ((now - well >= 3600)); }; then
      if ((told)); then tell 0 "$(say "alerts.mended" "$what")" "$(say "alerts.lasted" "$(when "$began")" "$(when "$well")")" && heat
      # A move has its own sentence, unless a node was away.
      elif [[ $1 != service ]] || ((!moved || worst % 10 == 9)); then
        tell 0 "$(say "alerts.passed" "$what")" "$(say "alerts.lasted" "$(when "$began")" "$(when "$well")")" && heat
      fi
      began=0 well=0 told=0 due=0 worst=0 what=-
    fi
  fi
  [[ $1 != service ]] || unsettled=$((began && !told))
  ((began || hot > now)) && ledger[$1]=$began$tab$steady$tab$well$tab$told$tab$due$tab$hot$tab$worst$tab$what || unset "ledger[$1]"
}

# tell RANK LINE...: into this round's one message.
tell() { gravest=$(($1 > gravest ? $1 : gravest)) && message+=("${@:2}" ""); }

# speak FINDINGS: of each topic the gravest one counts.
speak() {
  local message=() open=() gravest=0 unsettled=0 finding at
  gather_news
  while IFS=$tab read -r -a finding; do
    at=${#open[@]} && weigh "${finding[@]}"
    ((at == ${#open[@]})) || open=("${open[@]:0:at}" "$(say "alerts.open" "$(say "${finding[@]:3}")")")
  done < <(grep -aE "^[A-Za-z0-9._-]+$tab(0${tab}0\$|[2-4][0-9]$tab(0|[1-9][0-9]*)${tab}[a-z.-]+)" <<<"$1" | sort -s -t "$tab" -k 2,2nr | awk -F "$tab" '!was[$1]++')
  if [ "$news" != - ] && { ((${#message[@]})) || { ((!unsettled && now - news_at >= 20)) && { ! is_hot || ((now - news_told >= 3600)); }; }; }; then
    ((${#message[@]})) || set -- "" "$(say "alerts.nothing")"
    tell 0 "${news:2}" "${@:2}" && heat && news=- moved=0 news_told=$now
  fi
  ((${#message[@]})) || return 0
  if [ -n "$on" ]; then message+=("$(say "cluster.now.serves" "$on")")
  elif answers "$address" "$port"; then message+=("$(say "alerts.answers" "$address")")
  else message+=("$(say "alerts.down" "$me")")
  fi
  count=$((count + 1)) && post "$gravest" "${message[@]}" "${open[@]}"
}

# read_ledger TEXT: its first line is the cluster's, each other one a topic's.
read_ledger() {
  local line number="(0|[1-9][0-9]*)$tab"
  count=0 hot=0 news_at=0 news_told=0 moved=0 was_on=- failed=- news=- ledger=()
  while IFS= read -r line; do
    [[ ! $line =~ ^=$tab($number){5} ]] || IFS=$tab read -r _ count hot news_at news_told moved was_on failed news <<<"$line"
    [[ ! $line =~ ^=([A-Za-z0-9._-]+)$tab($number){7} ]] || ledger[${BASH_REMATCH[1]}]=${line#*"$tab"}
  done <<<"$1"
}

do_round() {
  local mine theirs ours text topic peer_count
  local -A ledger
  now && : >round && ask_pacemaker
  mine=$([ -z "$dc" ] || look_here; cat /dev/null ./*.seen)
  theirs=$(heard futago-alert "$peer" | base64 -d)
  read_ledger "$theirs" && peer_count=$count && ours=$(<ledger) && read_ledger "$ours"
  # The DC speaks, unless it alone cannot deliver, or is silent. A node without a cluster leaves it to the one that serves.
  local speaks=$([ "$dc" != "$peer" ] && echo 1) stuck="${tab}alerts.unsent$tab"
  [[ $mine != *"$stuck"* || $theirs == *"$stuck"* ]] || speaks=
  [[ $mine == *"$stuck"* || $theirs != *"$stuck"* ]] && [[ -n $theirs && $mine != *"${tab}alerts.silent$tab"* ]] || speaks=1
  is current_dc with_quorum true || is_here || ! answers "$address" "$port" || speaks=
  [ -z "$theirs" ] || ((peer_count < count + ${speaks:-0})) || read_ledger "$theirs"
  [ -z "$speaks" ] || speak "$(look_cluster)"$'\n'"$mine"$'\n'"$theirs"
  text="=$tab$count$tab$hot$tab$news_at$tab$news_told$tab$moved$tab$was_on$tab$failed$tab$news"
  text+=$(for topic in "${!ledger[@]}"; do printf '\n=%s\t%s' "$topic" "${ledger[$topic]}"; done)
  [ "$text" = "$ours" ] || { note ledger "$text" && (keep &); }
  [ "$on" = "$me" ] && : >serves || rm -f serves
  text=$(base64 -w 0 <<<"$mine"$'\n'"$text")
  [ "$(heard futago-alert "$me")" = "$text" ] || share futago-alert "$text"
}
