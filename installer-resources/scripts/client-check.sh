# Prints "ready STATUS" from pg_isready. On the active node, the query's output and "query STATUS" follow.
# Needs superuser.sh.
PATH={{programs}}:$PATH
port={{port}}

parameter() {
  crm_resource -r {{resource}} -g "$1"
}

# The port and the options become part of a command, so each is checked to be a plain word.
query() {
  printf '%s\n' "$password" | timeout 5 su postgres -s /bin/sh -c "PATH='$PATH' psql -X -At -d postgres -p $port $1 -c \"$sql\"" 2>&1
}

{{#foreign}}
configured=$(parameter pgport)
case $configured in '' | *[!0-9]*) ;; *) port=$configured ;; esac
{{/foreign}}
if cd / && id postgres >/dev/null; then
  # pg_hba.conf has a line for this role, so that PostgreSQL logs nothing.
  pg_isready -h {{address}} -p "$port" -t 5 -U futago_verify -d postgres >/dev/null
  ready=$?
  echo "ready $ready"
  {{#active}}
  if [ "$ready" = 0 ]; then
    sql={{query}}
    password=
    # The version of a foreign server is unknown.
    output=$(superuser_environment '' && superuser_inherit default_transaction_read_only && query '')
    status=$?
    if [ "$status" = 2 ]; then
      # As Pacemaker's monitor logs in. Without a terminal, psql reads the password from its standard input.
      user=$(parameter monitor_user | grep -x '[A-Za-z0-9_.-]*')
      sockets=$(parameter socketdir | grep -x '[A-Za-z0-9_./-]*')
      password=$(parameter monitor_password)
      # That role need not be a superuser, so it can choose only some settings.
      export PGOPTIONS='-c search_path=pg_catalog,pg_temp'
      output=$(query "${user:+-U $user} ${sockets:+-h $sockets}")
      status=$?
    fi
    printf '%s\nquery %s\n' "$output" "$status"
  fi
  {{/active}}
fi
