# Tries the repository with what a host has before anything is installed, and leaves nothing. Standard input: the key,
# the login, a dot. Arguments: "leave", "find", "try" or "read", which writes nothing; the name of a file to write. Prints "free BYTES" where that
# is told, then "empty", "locked", or what the key opens.
umask 077
fail() { echo "futago-backup:" $* >&2; exit 1; }
need() { command -v "$1" >/dev/null || fail "[program] $1"; }
set -f
work=$(mktemp -d /run/futago.XXXXXX) || exit
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM
cd "$work" && read -r key && sed '$d' >login && echo futago >trial || exit
patience={{patience}} path={{path}} info=archive/{{stanza}}/archive.info
{{#share}}
owned=$path/archive
timeout -s KILL $((patience / 3)) test -d "$owned" || owned=$path
# A share need not let root into either.
said=$(timeout -s KILL $patience stat -L -c '%u %g' "$owned" 2>&1 && findmnt -n -o TARGET -T "$path") || fail "${said:-no answer in time}"
set -- "$1" "$2" $said
case $5 in / | {{mount}}) fail "[not-shared] $path" ;; esac
become="timeout -s KILL $patience setpriv" stranger=
if id postgres >/dev/null 2>&1; then
  as="$become --reuid postgres --regid postgres --init-groups"
else
  # postgres will get the UID of this cluster's backups. Without backups, its UID is not known yet.
  as="$become --reuid $3 --regid $4 --clear-groups"
  $as test -e "$path/$info" || as="$become --reuid 64999 --regid 64999 --clear-groups" stranger=yes
fi
unusable() {
  case $stranger/$1 in yes/*'Permission denied'*) fail "[future-user] $path" ;; esac
  fail "${1:-no answer in time}"
}
said=$($as stat "$path/." 2>&1) || unusable "$said"
[ "$1" != find ] || $as test -e "$path/$2" || fail "[not-shared] $path"
if [ "$1" != read ]; then
  # Another cluster might have created the directories that pgBackRest writes to.
  for each in archive backup; do
    $as test ! -e "$path/$each/{{stanza}}" || each=$each/{{stanza}}
    $as test ! -e "$path/$each" || $as test -w "$path/$each" -a -x "$path/$each" || unusable "$path/$each: Permission denied"
  done
  said=$($as dd "of=$path/$2" conv=fsync status=none <trial 2>&1) || { $as rm -f "$path/$2" 2>/dev/null; unusable "$said"; }
  [ "$1" = leave ] || $as rm "$path/$2" || exit
fi
echo "free $(($(stat -f -c '%a*%S' "$path")))"
said=$($as cat "$path/$info" 2>&1 >info) || case $said in *'No such file'*) rm info ;; *) unusable "$said" ;; esac
{{/share}}
{{#ssh}}
need ssh
ssh-keygen -y -P '' -f login >/dev/null 2>&1 || fail "[identity]"
[ ! -e {{settings}}/known_hosts ] || cp {{settings}}/known_hosts . || exit
options="-F none -i login -o IdentitiesOnly=yes -o BatchMode=yes -o ConnectTimeout=$patience -o LogLevel=ERROR -o Port={{port}}
  -o UserKnownHostsFile=known_hosts -o StrictHostKeyChecking=accept-new"
unanswered() { fail "$(tail -n 3 said | tr -d '\r' | grep . || echo no answer in time)"; }
# Argument: what the account printed before any program did. It would corrupt the protocol.
reject_greeting() {
  greeting=$(printf %s "$1" | head -c 200 | tr -c '[:print:]' ' ')
  case $greeting in
    *'account is currently not available'* | *'ermission denied'* | *'not allowed'* | *'connections only'*) fail "[account] $greeting" ;;
    ?*) fail "[greeting] $greeting" ;;
  esac
}
{{/ssh}}
{{#sftp}}
need sftp
session() { timeout $((patience * 3)) sftp -b - $options {{login}}; }
# Many servers show SFTP users only a part of their file system, so that the start of a path has to be left out.
explain_path() {
  top=$(echo 'ls -1 /' | session 2>/dev/null | sed -n 's|^/||p') rest=$path
  while [ -n "$rest" ]; do
    first=${rest#/} && first=${first%%/*}
    if printf '%s\n' "$top" | grep -qxF -- "$first"; then
      [ "$rest" = "$path" ] || fail "[sftp-path] $rest"
      return
    fi
    rest=${rest#"/$first"}
  done
  fail "[sftp-root] /$(printf '%s\n' "$top" | head -n 20 | sed '2,$s|^|/|')"
}
# sftp says little more than "Connection closed" for whatever ends the session after the login.
explain_session() {
  timeout $((patience * 3)) ssh -n -v -E log $options -s "$(echo {{login}} | tr -d '[]')" sftp >out 2>errors
  [ $? != 124 ] && grep -qE 'Authenticated to|Authentication succeeded' log || return 0
  reject_greeting "$(tr -d '\0' <out)"
  fail "[account] $(cat errors said | tr -d '\r' | grep . | uniq | tail -n 2)"
}
explain_sftp() {
  case $1/$(tail -n 1 out)/$(cat said) in
    124/* | *'subsystem request failed'* | *'Permission denied ('* | *'Host key verification'* | *'ssh: '*) ;;
    */'sftp> cd '*'No such file'*) explain_path ;;
    */'sftp> '*) ;;
    *) explain_session ;;
  esac
  unanswered
}
put="put trial $2" remove="rm $2"
[ "$1" != read ] || put='#' remove='#'
printf '%s\n' "cd \"$path\"" "$put" "$remove" -df "-get $info info" | session >out 2>said || explain_sftp $?
# pgBackRest logs in with libssh2, which before 1.11 signs with an RSA key only by SHA-1. Current servers refuse that.
case $(ssh-keygen -y -P '' -f login) in ssh-rsa*)
  case $(rpm -q --qf '%{VERSION}\n' libssh2 2>/dev/null || apt-cache policy libssh2-1 2>/dev/null | sed -n 's/^ *Candidate: //p') in 1.[0-9].* | 1.10.*)
    timeout $((patience * 3)) sftp -b /dev/null -o PubkeyAcceptedKeyTypes=ssh-rsa $options {{login}} >/dev/null 2>&1 || fail "[rsa-key]" ;;
  esac ;;
esac
awk '$1 ~ /^[1-9][0-9]*$/ { printf "free %.0f\n", $3 * 1024 }' out
[ -e info ] || grep -q 'not found' said || fail "$(cat said)"
{{/sftp}}
{{#host}}
write="echo futago >$2 && rm $2"
[ "$1" != read ] || write=true
timeout $((patience * 3)) ssh -n $options -o ExitOnForwardFailure=yes -R 127.0.0.1:0:127.0.0.1:1 {{login}} "export LC_ALL=C; echo futago-begin
  ls -d '$path' >/dev/null && cd '$path' && $write || exit
  df -Pk . | tail -n 1; pgbackrest version || exit; cat $info || :" >all 2>said
status=$? all=$(cat all)
reject_greeting "${all%%futago-begin*}"
[ -s all ] || [ $status = 124 ] || [ $status = 255 ] || fail "[account] $(grep . said || echo exit $status)"
[ $status = 0 ] || unanswered
sed '0,/futago-begin$/d' all >out
awk 'NR == 1 { printf "free %.0f\n", $(NF - 2) * 1024 }' out
theirs=$(sed -n '2s/^pgBackRest //p' out)
# What apt would take is known once it has the archive that PostgreSQL comes from.
mine=$(pgbackrest version 2>/dev/null | cut -d ' ' -f 2 | grep . || {
  apt-cache show postgresql-{{postgresql}} | grep -q ^Version && apt-cache policy pgbackrest | sed -n 's/^ *Candidate: \([0-9][0-9.]*\).*/\1/p'
} 2>/dev/null)
[ "${mine:-$theirs}" = "$theirs" ] || fail "expected value '$mine' for greeting key 'version' but got '$theirs'"
tail -n +3 out >info
[ -s info ] || { grep -q 'No such file' said && rm info; } || unanswered
{{/host}}
{{#s3}}
need curl
{{signing}}
s3() {
  s3_headers "$1" {{authority}} "$path/$2" {{region}} {{user}} "$(date -u +%Y%m%dT%H%M%SZ)" <login >headers
  method=$1 file=$2
  shift 2
  code=$(curl -q -sSg -m $((patience * 2)) -K headers -X "$method" \
    -o info -w '%{http_code}' "$@" {{endpoint}}"$path/$file" 2>said) || fail "$(head -n 1 said)"
  case $code in 2??) ;; *) code="$code $(sed -n 's/.*<Code>\([A-Za-z]*\).*/\1/p' info)" && false ;; esac
}
s3 GET "$info" && mv info found || [ "$code" = '404 NoSuchKey' ] || fail "$code"
[ "$1" = read ] || { s3 PUT "$2" -T trial && s3 DELETE "$2"; } || fail "$code"
rm -f info
[ ! -e found ] || mv found info
{{/s3}}
{{#copied}}
# The witness does not admit this node yet. The arguments are what witness-contents.sh has printed there.
echo "free $1"
[ -z "$2" ] || printf %s "$2" | base64 -d >info || exit
{{/copied}}
[ -e info ] || { echo empty; exit; }
need openssl
# pgBackRest encrypts as "openssl enc" does.
printf '%s\n' "$key" | openssl enc -d -aes-256-cbc -md sha1 -pass stdin -in info 2>/dev/null |
  tr -d '"' | grep -aE '^db-(system-id|version)=' || echo locked
