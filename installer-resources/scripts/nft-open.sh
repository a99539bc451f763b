{{! Saves and activates nftables rules. Arguments: comment, block name, rules. }}
{{! shellcheck disable=SC2174 # Only the last directory must be private. }}
block=$2
shift 2
text=$(wanted "$@")
[ -n "$text" ] || exit 0
mkdir -p -m 0700 /var/lib/futago && mkdir -p /var/lib/futago/original/etc || exit
[ -e /var/lib/futago/original{{file}} ] || cp -p {{file}} /var/lib/futago/original{{file}} || exit
sed "/^# futago $block begin/,/^# futago $block end/d" {{file}} >{{file}}.new && [ -s {{file}}.new ] || exit
printf '# futago %s begin\n%s\n# futago %s end\n' "$block" "$text" "$block" >>{{file}}.new
# The kernel is told of these rules alone: to load the file would take all others away.
nft -c -f {{file}}.new && cat {{file}}.new >{{file}} && rm {{file}}.new && { printf '%s\n' "$text"; forget; } | nft -f -
