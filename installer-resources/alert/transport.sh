# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# One request with curl, for the selected queue. Secrets reach curl through its standard input. The outcome is one of:
#   accepted   the server has taken the message
#   refused    the server has refused this message, but might take others
#   uncertain  the message was sent and might have arrived, so it is not repeated soon
#   failed     the channel does not work

readonly CONNECT_SECONDS=20 HTTP_SECONDS=40
# Mail servers may scan a message for minutes before they confirm it.
readonly SMTP_SECONDS=240
readonly LATE_SECONDS=$((3 * MINUTE))
readonly TITLE_CHARACTERS=200

read_secret() {
  secret=
  [ ! -s "$SECRETS/$channel" ] || secret=$(<"$SECRETS/$channel")
}

# RFC 5321 requires a fully qualified name or an address literal.
ehlo_name() {
  local name
  name=$(timeout 5 hostname -f 2>/dev/null)
  if [[ $name =~ ^[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+$ && $name != *.localdomain ]]; then
    echo "$name"
  elif [[ $NODE_ADDRESS == *:* ]]; then
    echo "%5BIPv6:$NODE_ADDRESS%5D"
  else
    echo "%5B$NODE_ADDRESS%5D"
  fi
}

# Arguments: curl's exit status, the server's status code, the bytes that were sent. Sets outcome and cause.
classify() {
  local status=$1 code=$2 sent=$3
  outcome=failed cause="alerts.cause.refused"
  case $status/$code in
    0/2??) outcome=accepted ;;
    0/3??) outcome=uncertain cause="alerts.cause.redirect" ;;
    0/400 | 0/413 | 0/422) outcome=refused ;;
    5/* | 6/*) cause="alerts.cause.name" ;;
    35/* | 51/* | 60/* | 64/* | 77/*) cause="alerts.cause.tls" ;;
    67/* | 94/* | */53[045] | 0/40[134] | 0/410) cause="alerts.cause.login" ;;
    7/* | 28/* | 52/* | 56/*) cause="alerts.cause.away" ;;
  esac
  [ "$status" != 0 ] || return 0
  if [[ $kind == mail && $code == 5?? && $sent != 0 ]]; then
    outcome=refused cause="alerts.cause.refused"
  elif [[ $status == 28 && $sent != 0 ]]; then
    outcome=uncertain
  fi
}

# Arguments: curl's configuration with the secrets, further options. Sets outcome, cause, code and detail.
request() {
  local reply=reply.$BASHPID result status sent text
  local capture=(--output "$reply")
  [ "$kind" != mail ] || capture=(--output /dev/null --dump-header "$reply")
  : >"$reply"
  result=$(printf '%s\n' "$1" | curl --silent --globoff --connect-timeout "$CONNECT_SECONDS" "${capture[@]}" \
    --write-out '%{response_code} %{size_upload}' --config - "${@:2}")
  status=$?
  read -r code sent <<<"$result"
  classify "$status" "${code:=000}" "${sent:-0}"
  # Healthchecks answers 200 for a check that does not exist.
  if [ "$kind" = alive ] && grep -qsxF 'OK (not found)' "$reply"; then
    outcome=failed cause="alerts.cause.login"
  elif [[ $kind != mail && $outcome == accepted ]] && reports_error "$reply"; then
    outcome=refused
  elif [[ $kind == mail && -n $user && $cause == *.login ]]; then
    explain_mail_login "$reply"
  fi
  if [ "$outcome" != accepted ]; then
    [ "$kind" != mail ] || sed -i '/^[45][0-9][0-9]/!d' "$reply"
    text=$(printable_reply "$reply")
    detail="curl $status, $code${text:+: $text}"
  fi
  rm -f "$reply"
}

# A proxy in .curlrc is meant for the web. curl would pick the strongest login method and never try another.
mail_request() {
  local config options=(--max-time "$SMTP_SECONDS" --noproxy '*')
  config="url = $(json_string "$by/$(ehlo_name)")"
  if [ -n "$user" ]; then
    # The password goes only to a server that proves its name.
    config+=$'\n'"user = $(json_string "$user:$secret")"
    options+=(--ssl-reqd --login-options 'AUTH=PLAIN;AUTH=LOGIN')
  elif [[ $by == smtp:* ]]; then
    options+=(--ssl --insecure)
  fi
  request "$config" "${options[@]}" "$@"
}

# Arguments: the URL, further options.
web_request() {
  request "url = $(json_string "$1")" --max-time "$HTTP_SECONDS" "${@:2}"
}

# Argument: a file of the outbox, which holds the severity, the time and the text.
deliver() {
  local severity time text title secret body=body.$BASHPID
  {
    read -r severity
    read -r time
    text=$(cat)
  } <"$1"
  # The problem might be long over.
  ((now - time < LATE_SECONDS)) || text=$(say "alerts.late" $(((now - time) / MINUTE)) '')$text
  title="$CLUSTER: ${text%%$'\n'*}"
  title=${title:0:TITLE_CHARACTERS}
  read_secret
  "format_$kind" "${1##*/}" >"$body"
  case $kind in
    mail) mail_request --mail-from "$from" --mail-rcpt "$recipient" --upload-file "$body" ;;
    ntfy)
      web_request "$secret" --data-binary "@$body" -H 'Content-Type: text/plain' -H "Title: $CLUSTER" \
        -H "Priority: ${NTFY_PRIORITIES[$((severity / 10))]}"
      ;;
    *) web_request "$secret" --data-binary "@$body" -H 'Content-Type: application/json' ;;
  esac
  rm -f "$body"
}

send_keepalive() {
  local secret
  read_secret
  web_request "$secret"
}

# Any request to the URL itself might become a message, so only the server is tested.
probe_server() {
  [[ $secret =~ ^([A-Za-z]+://[^/?]+)? ]]
  web_request "${BASH_REMATCH[0]}/" --head
  [[ $code != [1-5]?? ]] || outcome=accepted
}

# ntfy checks the credentials at TOPIC/auth. It answers 401 if they are wrong, and 429 after many such attempts.
# 403 is no fault: a token that may only publish gets it.
probe_ntfy_login() {
  local topic=${secret%%[?#]*}
  web_request "${topic%/}/auth${secret:${#topic}}"
  [[ $code != [1-4]?? || $code == 401 || $code == 429 ]] || outcome=accepted
}

# Tests as much of a channel as is possible without a message.
probe_channel() {
  local secret
  read_secret
  case $kind in
    mail) mail_request --request NOOP ;;
    discord) web_request "$secret" ;;
    slack)
      # A valid webhook refuses the empty message with 400. Servers that imitate Slack might do so in the body.
      web_request "$secret" --data-binary '{}' -H 'Content-Type: application/json'
      [ "$outcome" != refused ] || outcome=accepted
      ;;
    ntfy)
      if [[ $secret =~ ^[A-Za-z]+://[^/?]*@|[?\&]auth= ]]; then probe_ntfy_login; else probe_server; fi
      ;;
    *) probe_server ;;
  esac
}
