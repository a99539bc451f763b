{{! Acquires the node lock. Arguments: path, holder ID, holder file, ID of a holder to replace. }}
umask 022
mkdir "$1.$2" && printf '%s\n' "$3" >"$1.$2/holder" || exit
if [ -n "$4" ]; then
  now=$(head -n 1 "$1/holder" 2>/dev/null)
  [ "${now:--}" != "$4" ] || mv -T "$1" "$1.$2.before" 2>/dev/null
  rm -rf "$1.$2.before"
fi
if mv -T "$1.$2" "$1" 2>/dev/null; then echo taken; exit 0; fi
rm -rf "$1.$2"
echo $(($(date +%s) - $(stat -c %Y "$1/holder" || date +%s)))
cat "$1/holder"
