wanted=$(echo {{packages}})
# Some names follow the kernel's.
case "$wanted " in *[!A-Za-z0-9.+\ -]* | *-\ *) exit 2 ;; esac
seen=$(dpkg-query -W -f '${db:Status-Status}\n' $wanted 2>/dev/null) && ! echo "$seen" | grep -q -v '^installed$' && exit 0
home=$(mktemp -d /var/tmp/futago.XXXXXX) || exit 2
trap 'rm -rf "$home"' EXIT
trap 'exit 2' HUP INT TERM
mkdir "$home/sources" "$home/lists" && chmod 755 "$home" || exit 2
cp -R -p /etc/apt/sources.list.d/. "$home/sources" && cp -R -p /var/lib/apt/lists/. "$home/lists" || exit 2
{{#archive}}
printf "%s\n" {{.}} >"$home/sources/futago-pgdg.sources"
{{/archive}}
printf '#clear APT::Update::%s;\n' Pre-Invoke Post-Invoke Post-Invoke-Success Post-Invoke-Stats >"$home/hooks"
rehearse() {
  LC_ALL=C timeout 45 "$@" -q -c "$home/hooks" -o Dir::Etc::sourceparts="$home/sources/" -o Dir::State::lists="$home/lists/" \
    -o Dir::Cache="$home/cache/" -o Dir::Log="$home/" -o Acquire::Languages=none 2>&1
}
said=$(rehearse apt-get -o APT::Update::Error-Mode=any update)
case $?:$said in
  0:*) ;;
  100:*'list of sources could not be read'*)
    # The spaces in a disc's label can make a .sources file unreadable.
    grep -r '^URIs:.*cdrom:' /etc/apt/sources.list.d | sed 's/^/E: /'
    echo "$said" | sed -n "s,$home/sources,/etc/apt/sources.list.d,; /^E: /p"; exit 1 ;;
  # Any other trouble may be over in a minute.
  100:*'does not have a Release file'* | 100:*'Failed to fetch cdrom:'* | 100:*'Failed to fetch file:'* | 100:*'is not signed'*) echo "$said" | grep '^E: '; exit 1 ;;
  *) echo "$said" >&2; exit 2 ;;
esac
# A registered disc passes the update, and the installation would then wait for someone to insert it.
case $said in *' cdrom:'*)
  disc=$(rehearse apt-get --print-uris --yes --no-install-recommends install $wanted | grep "^'cdrom:" | head -n 1)
  [ -z "$disc" ] || { echo "E: The installation needs ${disc%% *}"; exit 1; } ;;
esac
said=$(rehearse apt-get --simulate --no-install-recommends install $wanted)
case $?:$said in
  0:*' newly installed'*) ;;
  100:*E:\ *) echo "$said" | sed -n '/^The following packages have unmet/,$p; /^E: /p' | sort -u; exit 1 ;;
  *) echo "$said" >&2; exit 2 ;;
esac
new=$(echo "$said" | sed -n 's/^Inst \([^ ]*\) (.*/\1/p')
[ -n "$new" ] || exit 0
said=$(rehearse apt-cache --no-all-versions show $new) || { echo "$said" >&2; exit 2; }
size=0
for each in $(echo "$said" | sed -n 's/^Installed-Size: //p'); do size=$((size + each)); done
fits /usr $((size / 1024)) 'the packages take'
