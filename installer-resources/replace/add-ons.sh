# shellcheck shell=sh
# Prints what PostgreSQL can depend on, one item per line: its modules, its extensions and the locales of its databases.
# Needs superuser.sh.
for file in {{programs}}/../lib/*.so {{programs}}/../share/extension/*.control \
  /usr/share/postgresql/{{version}}/extension/*.control; do
  [ ! -e "$file" ] || realpath --no-symlinks "$file" || exit 2
done
superuser_environment {{version}}
cd / && runuser -u postgres -- {{programs}}/psql -XAt -p {{port}} -d postgres \
  -c 'SELECT datcollate FROM pg_database UNION SELECT datctype FROM pg_database' || exit 2
echo end
