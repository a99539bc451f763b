# shellcheck shell=sh disable=SC2154
# Prints a line for each database cluster that is in the way: "empty VERSION/NAME", "stopped VERSION/NAME CREATED
# DIRECTORY" or "used VERSION/NAME CREATED DIRECTORY|DATABASES". CREATED is in seconds since 1970, or "-".
# Needs debian-clusters.sh.
set -- /etc/postgresql/*/*
[ -e "$1" ] || exit 0
clusters=$(pg_lsclusters -h) && [ -n "$clusters" ] || exit 2
printf '%s\n' "$clusters" | while read_cluster; do
  is_in_the_way || continue
  created=-
  [ ! -e "$data/PG_VERSION" ] || created=$(stat -c %Y "$data/PG_VERSION") || exit 2
  case $status in
    online*)
      used=$(used_databases -p "$port") || exit 2
      if [ -z "$used" ]; then
        echo "empty $version/$name"
      else
        printf '%s\n' "used $version/$name $created $data|$used"
      fi
      ;;
    *) printf '%s\n' "stopped $version/$name $created $data" ;;
  esac
done
