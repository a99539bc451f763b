# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# What a server's reply says beyond its status code. Each function takes the file that holds the reply.

readonly REPLY_CHARACTERS=160 EXAMINED_BYTES=16384

# Prints the reply on one line, without anything that is part of the secret.
printable_reply() {
  local reply words part parts pieces
  reply=$(head -c 2000 "$1" 2>/dev/null | tr -d '\0' | iconv -c -f UTF-8 -t UTF-8 | sed 's/<[^>@]*>/ /g')
  [ -z "$secret" ] || reply=${reply//"$secret"/…}
  IFS='/?&=:@' read -r -a parts <<<"${secret#*://}"
  # The server might have added or removed percent-encoding.
  IFS='/?&=:@+,' read -r -a pieces < <(sed -E 's/%[0-9A-Fa-f]{2}/,/g' <<<"${secret#*://}")
  for part in "${parts[@]}" "${pieces[@]}"; do
    ((${#part} < 4)) || reply=${reply//"$part"/…}
  done
  # An encoded form of the secret would be a long word.
  read -r -a words < <(sed -E 's/[A-Za-z0-9+\/=%_-]{32,}/…/g' <<<"${reply//[[:cntrl:]]/ }")
  reply=${words[*]}
  echo "${reply:0:REPLY_CHARACTERS}"
}

# Prints NAME=VALUE for each member of a JSON object, in lowercase and without quotes. Of an object or array, only the
# first two tokens are printed, so that nothing in an echo of the alert counts.
top_level_members() {
  head -c "$EXAMINED_BYTES" "$1" | tr -d '\0\r\n' | tr '[:upper:]' '[:lower:]' | LC_ALL=C sed 's/\\./_/g' |
    LC_ALL=C grep -aoE '"[^"]*"|[][{}:,]|[^][{}:,"[:space:]]+' |
    awk '
      NR == 1 && $0 != "{" && $0 != "[" { exit }
      NR == 1 { top = ($0 == "[") ? 2 : 1 }
      { text = $0; gsub(/"/, "", text) }
      opened != "" { print opened text; opened = "" }
      depth == top && last == ":" { if (/^[[{]/) opened = name "=" text; else print name "=" text }
      /^[[{]/ { depth++ }
      /^[]}]/ { depth-- }
      { name = previous; previous = text; last = $0 }'
}

# Whether the body of a successful HTTP response says that the message was not delivered.
reports_error() {
  local members
  local text='webhook (message delivery failed|bad request)|microsoft teams endpoint returned|invalid webhook url'
  text+='|bad payload|(error|failed)(:|"?\s*$)|(invalid_(payload|token)|no_(service|text)|channel_(not_found|is_archived))\s*$'
  local success='(ok|success)=true|(status|result|msg|message|errmsg)=(ok|success)'
  local failure='(ok|success)=false|(status|result)=(error|fail|failed|failure)|err(or)?_?code=-?[1-9][0-9]*'
  failure+='|(code|status|status_?code)=([45][0-9]{2}|9[0-9]{3}|1[19][0-9]{3})'
  failure+='|errors?=(?!(null|none|false|0|\[\]|\{\})$).+'
  members=$(top_level_members "$1")
  if [ -z "$members" ]; then
    grep -qaiP "^\\s*\"?($text)" < <(head -c "$EXAMINED_BYTES" "$1" | tr '\0\r\n' ' ')
  else
    grep -qaxP "$failure" <<<"$members" && ! grep -qaxP "$success" <<<"$members"
  fi
}

# Sets cause if a mail server has rejected the login for another reason than a wrong password.
explain_mail_login() {
  local entry refusal
  refusal=$(grep -a '^[45][0-9][0-9]' "$1" | tr -d '\0\r')
  for entry in "${MAIL_LOGIN_CAUSES[@]}"; do
    if grep -qaP -- "${entry#* }" <<<"$refusal"; then
      cause=${entry%% *}
      return
    fi
  done
  # curl has sent no password unless the server offered one of these methods.
  grep -qaiE '^250[- ]AUTH\b.*[ =](PLAIN|LOGIN)(\s|$)' "$1" || cause="alerts.cause.nopassword"
}
