# Tries the repository with what a host has before anything is installed, and leaves nothing. Standard input: the key,
# the login, a dot. Arguments: "leave", "find" or "try"; the name of a file to write. Prints "free BYTES" where that
# is told, then "empty", "locked", or what the key opens.
umask 077
fail() { echo "futago-backup:" $* >&2; exit 1; }
need() { command -v "$1" >/dev/null || fail "a program is missing: $1"; }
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
case $5 in / | {{mount}}) fail "nothing is mounted at $path" ;; esac
# Before PostgreSQL is installed, the owner of the backups, or of the directory, stands in for its user.
as="timeout -s KILL $patience setpriv --reuid $3 --regid $4 --clear-groups"
! id postgres >/dev/null 2>&1 || as="timeout -s KILL $patience setpriv --reuid postgres --regid postgres --init-groups"
[ "$1" != find ] || $as test -e "$path/$2" || fail "not the same directory on both nodes: $path"
said=$($as dd "of=$path/$2" conv=fsync status=none <trial 2>&1) || { $as rm -f "$path/$2"; fail "${said:-no answer in time}"; }
[ "$1" = leave ] || $as rm "$path/$2" || exit
echo "free $(($(stat -f -c '%a*%S' "$path")))"
said=$($as cat "$path/$info" 2>&1 >info) || case $said in *'No such file'*) rm info ;; *) fail "$said" ;; esac
{{/share}}
{{#ssh}}
need ssh
ssh-keygen -y -P '' -f login >/dev/null 2>&1 || fail "the identity is no private key without a passphrase"
[ ! -e {{settings}}/known_hosts ] || cp {{settings}}/known_hosts . || exit
options="-F none -i login -o IdentitiesOnly=yes -o BatchMode=yes -o ConnectTimeout=$patience -o LogLevel=ERROR -o Port={{port}}
  -o UserKnownHostsFile=known_hosts -o StrictHostKeyChecking=accept-new"
unanswered() { fail "$(tail -n 3 said | tr -d '\r' | grep . || echo no answer in time)"; }
{{/ssh}}
{{#sftp}}
need sftp
printf '%s\n' "cd \"$path\"" "put trial $2" "rm $2" -df "-get $info info" |
  timeout $((patience * 3)) sftp -b - $options {{login}} >out 2>said || unanswered
awk '$1 ~ /^[1-9][0-9]*$/ { printf "free %.0f\n", $3 * 1024 }' out
[ -e info ] || grep -q 'not found' said || fail "$(cat said)"
{{/sftp}}
{{#host}}
timeout $((patience * 3)) ssh -n $options -o ExitOnForwardFailure=yes -R 127.0.0.1:0:127.0.0.1:1 {{login}} "export LC_ALL=C
  ls -d '$path' >/dev/null && cd '$path' && echo futago >$2 && rm $2 || exit
  df -Pk . | tail -n 1; pgbackrest version || exit; cat $info || :" >out 2>said || unanswered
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
printf 'user = "%s:%s"\n' {{user}} "$(sed 's/[\\"]/\\&/g' login)" >user
s3() {
  file=$1
  shift
  code=$(curl -q -sSg -m $((patience * 2)) -K user --aws-sigv4 aws:amz:{{region}}:s3 -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' \
    -o info -w '%{http_code}' "$@" {{endpoint}}"$path/$file" 2>said) || fail "$(head -n 1 said)"
  case $code in 2??) ;; *) code="$code $(sed -n 's/.*<Code>\([A-Za-z]*\).*/\1/p' info)" && false ;; esac
}
s3 "$info" && mv info found || [ "$code" = '404 NoSuchKey' ] || fail "$code"
s3 "$2" -T trial && s3 "$2" -X DELETE || fail "$code"
rm -f info
[ ! -e found ] || mv found info
{{/s3}}
[ -e info ] || { echo empty; exit; }
need openssl
# pgBackRest encrypts as "openssl enc" does.
printf '%s\n' "$key" | openssl enc -d -aes-256-cbc -md sha1 -pass stdin -in info 2>/dev/null |
  tr -d '"' | grep -aE '^db-(system-id|version)=' || echo locked
