# Written by Futago. A repository on a host that runs pgBackRest itself. That host keeps no settings and no secrets,
# and has no login here: all comes with a connection of this node's, and goes with it.

configured() { sed -n "s/^repo1-$1=//p" "$settings/pgbackrest.conf"; }
has_host() { grep -q '^repo1-host=' "$settings/pgbackrest.conf"; }

# on_host SHELL [OPTION...]: in a directory of its own there. Locks lie in that, too: those of a node that has lost
# its power would keep the other one out.
on_host() {
  ssh -F none -T -i "$settings/identity" -o IdentitiesOnly=yes -o BatchMode=yes -o LogLevel=ERROR -o ConnectTimeout=30 \
    -o ServerAliveInterval=20 -o "UserKnownHostsFile=$settings/known_hosts" -o StrictHostKeyChecking=yes "${@:2}" \
    -p "$(configured host-port)" -l "$(configured host-user)" "$(configured host)" \
    'export LC_ALL=C TZ=UTC; umask 077; work=$(mktemp -d "${XDG_RUNTIME_DIR:-/tmp}/futago.XXXXXX") && cd "$work" || exit
    trap "cd /; rm -rf \"\$work\"" EXIT; trap "exit 1" HUP PIPE TERM; '"$1"
}

# pgBackRest takes this program for its ssh: the first word is -o, the last one what is to be run.
do_-o() {
  local locks=' --lock-path="$work"'
  [[ ! ${!#} =~ repo-[a-z]+:remote ]] || locks=
  on_host "${!#} --no-config$locks"
}

# Writes "tls", by which both ends of one backup know each other, whatever their clocks say.
certify() {
  printf '%s\n' '[ca]' default_ca=ca database=index serial=serial new_certs_dir=. policy=policy '[policy]' commonName=supplied >ca
  : >index && openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=127.0.0.1 -keyout key -out request &&
    openssl ca -batch -notext -config ca -selfsign -keyfile key -in request -rand_serial -md sha256 \
      -startdate 20000101000000Z -enddate 99991231235959Z -out tls && cat key >>tls
}

# at_host WORD...: pgBackRest makes and expires backups only where the repository is. It reads the database from a
# server on this node's loopback, through the same connection. The backup's times are the host's.
at_host() (
  near=$((20000 + RANDOM % 6000)) far=$((26000 + RANDOM % 6000))
  work=$(mktemp -d /dev/shm/futago.XXXXXX) && cd "$work" || exit
  trap 'kill $(jobs -p) 2>/dev/null; rm -rf "$work"' EXIT
  said=$(certify 2>&1) || { echo "$said" >&2; exit 1; }
  {
    cat "$settings/conf.d/key.conf" && grep -Ev '^(repo1-host|cmd-ssh|lock-path)' "$settings/pgbackrest.conf" &&
      printf 'pg1-host%s\n' =127.0.0.1 -type=tls "-port=$far" "-config-path=$settings"
  } >conf || exit
  listen=("--config-path=$settings" --tls-server-address=127.0.0.1 "--tls-server-port=$near")
  pgbackrest server "${listen[@]}" --tls-server-{ca,cert,key}"-file=$work/tls" "--tls-server-auth=127.0.0.1=$stanza" \
    &>/dev/null 3>&- 9>&- &
  pgbackrest server-ping "--config-path=$settings" "--tls-server-port=$near" 127.0.0.1 >/dev/null || exit
  cp "${label_zone:-/dev/null}" zone || exit
  tar -c conf tls zone | on_host "off=\$((\$(date +%s) - $(now))); "'
    [ "${off#-}" -lt 600 ] || { echo "the clock of the host is off by $off s" >&2; exit 1; }
    tar -xmf - && printf "pg1-host-%s-file=$work/tls\n" ca cert key >>conf &&
      TZ=:$work/zone pgbackrest --config="$work/conf" --lock-path="$work" '"--stanza=$stanza ${*@Q}" \
    -o ExitOnForwardFailure=yes -R "127.0.0.1:$far:127.0.0.1:$near"
)
