if command -v ss >/dev/null; then seen=$(ss -ltn); else seen=$(netstat -ltn); fi || exit 2
case $seen in *':{{port}} '*) ;; *Local*) exit 1 ;; *) exit 2 ;; esac
debian=
! command -v pg_lsclusters >/dev/null || debian=$(pg_lsclusters -h) || exit 2
for lock in /tmp/.s.PGSQL.{{port}}.lock /var/run/postgresql/.s.PGSQL.{{port}}.lock; do
  # Anybody may put a link or a pipe into /tmp, also between the look and the reading.
  [ -f "$lock" ] && [ ! -L "$lock" ] || continue
  text=$(dd if="$lock" iflag=nofollow,nonblock bs=4096 count=1 2>/dev/null) || exit 2
  data=$(printf '%s\n' "$text" | sed -n 2p) || exit 2
  [ -n "$data" ] || continue
  [ "$data" = {{data}} ] && continue
  case $debian in *" $data "*) continue ;; esac
  echo "$data"
  exit 0
done
exit 1
