# Written by Futago. Messages wait in the outbox until their way takes them. Secrets reach curl by its standard input.

# letter RANK LINE...: its first line is the title, too.
letter() { printf '%s\n' "$1" "$now" "${@:2}" "" "$(say "alerts.sent" "$cluster" "$me" "$(when "$now")")" | iconv -c -f UTF-8 -t UTF-8; }

post() {
  local way file
  for way in "${ways[@]}"; do
    way "$way" && [[ $kind != alive && $kind != watch ]] || continue
    printf -v file 'outbox/%s.%09d' "$way" "$count"
    letter "$@" >letter && mv letter "$file"
  done
}

json() {
  local text=${1//\\/\\\\}
  text=${text//\"/\\\"} && text=${text//$'\n'/\\n} && printf '"%s"' "${text//[[:cntrl:]]/ }"
}

# Neither markup nor a call for everybody: a space without width follows each @.
unmarked() { sed 's/[][\\`*_~<>#|]/\\&/g; s/@/@\xe2\x80\x8b/g' <<<"$1"; }

mail() {
  local at
  printf 'From: Futago <%s>\r\nTo: %s\r\nDate: %s\r\nSubject:' "$from" "${to// /, }" "$(date -R -d "@$time")"
  for ((at = 0; at < ${#title}; at += 10)); do printf ' =?UTF-8?B?%s?=\r\n' "$(printf %s "${title:at:10}" | base64)"; done
  printf 'Message-ID: <%s.%s.%s@%s>\r\nAuto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\n' "$time" "${2##*/}" "$me" "${from#*@}"
  printf 'Content-Type: text/plain; charset=UTF-8\r\nContent-Transfer-Encoding: base64\r\n\r\n'
  sed 's/$/\r/' <<<"$text" | base64 | sed 's/$/\r/'
}

# Teams takes a card; a run of text has no Markdown.
card() {
  local line blocks=
  while read -r line; do
    [ -z "$line" ] || blocks+=",{\"type\":\"RichTextBlock\",\"inlines\":[{\"type\":\"TextRun\",\"text\":$(json "$line")}]}"
  done <<<"$cluster: $text"
  printf '{"type":"message","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","content":'
  printf '{"type":"AdaptiveCard","version":"1.2","body":[%s]} }]}' "${blocks#,}"
}

# deliver WAY LETTER: notes how that went. It fails unless the letter is done with.
deliver() {
  local rank time text title secret= target each options=(-H 'Content-Type: application/json') code status cause since=$now
  local urgency=(none none week today now) body=body.$BASHPID
  way "$1" && { read -r rank && read -r time && text=$(cat); } <"$2" || return
  title="$cluster: ${text%%$'\n'*}" && title=${title:0:200}
  [ ! -s "$secrets/$1" ] || secret=$(<"$secrets/$1")
  target="url = $(json "$secret")"
  case $kind in
  mail)
    mail "$@"
    target="url = $(json "$by/$me")" options=(--mail-from "$from" --upload-file "$body")
    for each in $to; do options+=(--mail-rcpt "$each"); done
    # A password goes only to a server that proves its name. Without one it is as between mail servers.
    if [ -n "$user" ]; then target+=$'\n'"user = $(json "$user:$secret")" options+=(--ssl-reqd)
    elif [[ $by == smtp:* ]]; then options+=(--ssl --insecure)
    fi ;;
  slack) printf '{"mrkdwn":false,"text":%s}' "$(json "$(sed 's/&/\&amp;/g; s/</\&lt;/g; s/>/\&gt;/g' <<<"$cluster: $text")")" ;;
  mattermost) printf '{"text":%s}' "$(json "$(unmarked "$cluster: $text")")" ;;
  discord) text=$(unmarked "$cluster: $text") && printf '{"allowed_mentions":{"parse":[]},"content":%s}' "$(json "${text:0:1900}")" ;;
  teams) card ;;
  ntfy) printf %s "${text:0:1300}" && options=(-H "Title: $cluster" -H "Priority: $((rank < 30 ? 3 : rank / 10 + 1))" -H 'Content-Type: text/plain') ;;
  json) printf '{"cluster":%s,"node":%s,"time":%s,"urgency":"%s","title":%s,"text":%s}' \
    "$(json "$cluster")" "$(json "$me")" "$time" "${urgency[rank / 10]}" "$(json "$title")" "$(json "$text")" ;;
  alive) options=() ;;
  esac >"$body"
  [[ $kind == mail || $kind == alive ]] || options+=(--data-binary "@$body")
  code=$(printf '%s\n' "$target" | curl --silent --globoff --max-time 40 --output /dev/null --write-out '%{response_code}' --config - "${options[@]}")
  status=$? && rm -f "$body"
  case $status/$code in
  0/2??) note "ways/$1" works; return ;;
  5/* | 6/*) cause="alerts.cause.name" ;;
  7/* | 28/* | 52/* | 56/*) cause="alerts.cause.away" ;;
  35/* | 51/* | 60/* | 64/* | 77/*) cause="alerts.cause.tls" ;;
  67/* | */53[045] | 0/40[134] | 0/410) cause="alerts.cause.login" ;;
  *) cause="alerts.cause.refused" ;;
  esac
  [[ ! -s ways/$1 || ! $(<"ways/$1") =~ ^fails$tab([0-9]+) ]] || since=${BASH_REMATCH[1]}
  note "ways/$1" "fails$tab$since$tab$cause${tab}curl $status, $code"
  # What will never be taken must not hold up the rest.
  [[ $status/$code == 0/@(400|413|422) ]]
}

# send WAY ROUND: what waits, in its order; once a minute while that fails. A sign of life every second minute.
do_send() {
  local waiting=("outbox/$1".*) file
  way "$1" && now
  if [ "$kind" = alive ]; then
    [ -e serves ] || { [[ ! -s ways/$1 || $(<"ways/$1") == works ]] || rm -f "ways/$1"; return; }
    (($2 % 12)) || { letter 0 - >"$1.sign" && deliver "$1" "$1.sign"; }
    return
  fi
  ((${#waiting[@]})) && { (($2 % 6 == 0)) || [[ ! -s ways/$1 || $(<"ways/$1") == works ]]; } || return 0
  exec 9>"$1.lock" && flock -n 9 || return 0
  ((${#waiting[@]} <= 100)) || rm -f "${waiting[@]:0:${#waiting[@]}-100}"
  for file in "outbox/$1".*; do deliver "$1" "$file" && rm "$file" && keep || break; done
}

# Tries all ways side by side, and fails if one does.
do_test() {
  local way state since cause code status=0
  letter 0 "$(say "alerts.test" "$me")" >"test$$"
  for way in "${ways[@]}"; do
    way "$way" && [ "$kind" = watch ] && note "ways/$way" works || deliver "$way" "test$$" &
  done
  wait && rm "test$$" && keep
  for way in "${ways[@]}"; do
    way "$way" && read -r state since cause code <"ways/$way" && [ "$state" = works ] && continue
    say "alerts.unsent" "$me" "$shown" "$(when "$since")" "$cause" "$code" >&2
    status=1
  done
  do_state && return $status
}

# Takes "WAY SECRET" a line, then "end MARK"; forgets all about ways that are no more.
do_secrets() {
  local way secret file
  while IFS= read -r secret && way=${secret%% *} && [ "$way" != end ]; do
    note "$secrets/$way" "${secret#* }" && rm -f "ways/$way" || return
  done
  [ "${way:-}" = end ] || { echo "futago-alert: the secrets did not come whole" >&2; return 1; }
  for file in "$secrets"/* ways/* outbox/*; do
    way=${file##*/} && [[ " ${ways[*]} " == *" ${way%.*} "* ]] || rm -f "$file"
  done
  note "$own/given" "${secret#* }" && sync -f "$secrets" && keep || return
  for way in "${ways[@]}"; do
    way "$way" && [[ $kind == watch || ($kind == mail && -z $user) || -s $secrets/$way ]] ||
      { say "alerts.no-secret" "$me" "$shown" >&2; return 1; }
  done
}
