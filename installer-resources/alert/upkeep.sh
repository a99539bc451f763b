# Written by Futago. What Pacemaker never tells. "futago status" shows what is found here.

# disk TOPIC DIRECTORY. It fills at the slower pace of the last day and the last week: one import is no trend.
disk() {
  local size free left used percent time before pace= day= file=$own/used-$1
  read -r size free left < <(stat -f -c '%b %f %a' "$2") || return 0
  used=$((size - free)) && percent=$((100 * used / (used + left)))
  [ -n "$(find "$file" -mmin -360 2>/dev/null)" ] || note "$file" "$(tail -n 28 "$file" 2>/dev/null; echo "$now $used")"
  [ ! -s "$file" ] || while read -r time before; do
    ((now - time >= 86400 && now - time < 8 * 86400)) || continue
    day=$(((used - before) * 86400 / (now - time))) && pace=${pace:-$day}
  done <"$file"
  ((${pace:-0} < ${day:-0})) || pace=${day:-0}
  if ((percent >= 85)); then found "$1" $((percent >= 95 ? 40 : 30)) "alerts.disk" "$me" "$2" "$percent"
  elif ((pace > 0 && left / pace < 14)); then found "$1" $((left / pace < 7 ? 30 : 20)) "alerts.fills" "$me" "$2" $((left / pace + 1))
  else found "$1" 0
  fi
}

# failing TOPIC TEXT SINCE COMPLAINT
failing() {
  local sign cause=backups.cause.other
  for sign in "${signs[@]}"; do ! grep -qP -- "${sign#* }" <<<"$4" || { cause=${sign%% *}; break; }; done
  since=$3 found "$1" 30 "alerts.said" "$(say "$2" "$me" "$(when "$3")" "$(say "$cause" "${4:0:300}")" "$(when "$archived")")" "$(say "$cause.cure")"
}

# Whoever is postgres can write that state: only digits count as a number.
backups() {
  local state work time='([0-9]{1,11})' line=$'\n' rest=$'([^\n]*)' archived=0 asked=
  [ -x {{backup}} ] && state=$({{backup}} state) || return 0
  [[ ! $state =~ ${line}archived\ $time ]] || archived=${BASH_REMATCH[1]}
  if [[ $state != *"${line}waiting "* ]]; then
    [[ $state =~ ${line}unproven\ $time\ [^\ ]*\ $rest ]] && failing drill "backups.fails.drill" "${BASH_REMATCH[@]:1}" || found drill 0
    return
  fi
  read -r asked 2>/dev/null <asked
  for work in archive list backup; do
    [[ $state =~ ${line}trouble\ $work\ $time\ $rest ]] || continue
    case $work in
    archive) work="backups.fails.archive" ;; list) work="backups.fails.list" ;; backup) work="backups.fails.backup" ;;
    esac
    failing backup "$work" $((${asked:-now} < 10#${BASH_REMATCH[1]} ? ${asked:-now} : 10#${BASH_REMATCH[1]})) "${BASH_REMATCH[2]}"
    return
  done
  if ((now - ${asked:-now} > 40)); then failing backup "backups.fails.list" "$asked" "no answer in time"
  elif [[ $state =~ ${line}waiting\ [0-9]+\ $time ]] && ((now - 10#${BASH_REMATCH[1]} > slow)); then
    found backup 30 "backups.lagging" "$(when "${BASH_REMATCH[1]}")" "$(when "$archived")"
  elif [[ $state =~ .*${line}backup\ [^\ ]+\ [0-9]+\ $time ]] && ((now - 10#${BASH_REMATCH[1]} <= old)); then found backup 0
  else found backup 30 "backups.overdue" $((old / 3600))
  fi
}

# The replicated file system: whether it is full, and whether a verification found differences between its two disks.
data_disk() {
  local blocks kib
  if blocks=$(stat -f -c '%a * %S' "$mount") && [[ $blocks == *' * '* ]] && ((blocks < {{full}})); then
    found data 45 "storage.full" "$((blocks >> 20)) MiB"
  else
    disk data "$mount"
  fi
  [ -x {{storage}} ] && kib=$({{storage}} differences) && [[ $kib =~ ^[0-9]+$ ]] || return 0
  if ((kib)); then found differences 30 "storage.differs" "$kib"; else found differences 0; fi
}

look_data() {
  disk "root-$me" /
  [ "$(stat -f -c %i /)" = "$(stat -f -c %i /var/lib)" ] || disk "var-$me" /var/lib
  ! is_here || data_disk
  backups
}

# An idle database would notice only after minutes that its repository is gone.
look_repository() {
  if [ -x {{backup}} ] && is_here; then
    [ -s asked ] || note asked "$now"
    {{backup}} list >/dev/null 2>&1 || return 0
  fi
  rm -f asked
}

# The other node, which says every ten minutes what time it is; the ways; the clusters that this one watches.
look_others() {
  local time before=- changed=$now apart=0 way state cause code
  [[ $(heard futago-alert-clock "$me") =~ ^[0-9]+$ ]] && (((now - BASH_REMATCH) ** 2 < 600 ** 2)) || share futago-alert-clock "$now"
  time=$(heard futago-alert-clock "$peer") && [[ $time =~ ^[1-9][0-9]*$ ]] || time=-
  [ ! -s clock ] || read -r before changed apart <clock
  [ "$time" = "$before" ] || changed=$now
  [[ $time == "$before" || $time == - || $before == - ]] || apart=$((now - time - 30))
  ask_pacemaker
  is "node name=\"$peer\"" online true || changed=$now time=-
  note clock "$time $changed $apart"
  ((now - changed > 1500)) && found "watcher-$peer" 35 "alerts.silent" "$peer" || found "watcher-$peer" 0
  [ "$time" = - ] || { ((${apart#-} > 150)) && found clock 20 "alerts.clocks" "${nodes[@]}" $(((${apart#-} + 30) / 60)) || found clock 0; }
  for way in "${ways[@]}"; do
    way "$way"
    if [ "$kind" = watch ]; then
      answers "${to%:*}" "${to##*:}" && found "watch-$way" 0 || found "watch-$way" 40 "alerts.watched" "$shown" "$me"
    elif [ -s "ways/$way" ] && read -r state time cause code <"ways/$way" && [ "$state" = fails ] && ((now - time > 600)); then
      found "way-$way-$me" 30 "alerts.unsent" "$me" "$shown" "$(when "$time")" "$cause" "$code"
    else
      found "way-$way-$me" 0
    fi
  done
}

# The lists of packages are fetched into a place of their own: what "apt upgrade" would do stays as it is.
look_system() {
  local end count newest apt=(nice apt-get -qq -o "Dir::State::Lists=$own/lists" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)
  if is_here && end=$(openssl x509 -noout -enddate -in "$mount/data/server.crt" 2>/dev/null) && end=$(date -d "${end#*=}" +%s); then
    ((end - now > 30 * 86400)) && found certificate 0 ||
      found certificate $((end - now < 7 * 86400 ? 30 : 20)) "alerts.certificate" "$mount/data/server.crt" "$(when "$end")"
  fi
  if command -v apt-get >/dev/null; then
    [ -n "$(find "$own/fetched" -mmin -1440 2>/dev/null)" ] ||
      { mkdir -p "$own/lists/partial" && timeout 1800 "${apt[@]}" -o Acquire::Languages=none update >"$own/fetched" 2>&1; }
    end=$(grep -om 1 'EXPKEYSIG [0-9A-F]*' "$own/fetched") && found "key-$me" 20 "alerts.key" "$me" "${end#* }" || found "key-$me" 0
    count=$("${apt[@]}" -s dist-upgrade | { grep -c '^Inst .*-security' || :; })
  else
    count=$(timeout 1800 nice dnf -q updateinfo list --security | awk '/\/Sec|security/ { print $NF }' | sort -u | wc -l)
  fi && { ((count)) && found "updates-$me" 20 "alerts.updates" "$me" "$count" || found "updates-$me" 0; }
  newest=$(printf '%s\n' /boot/vmlinuz-[1-9]* | sort -V | tail -n 1)
  [[ -e /run/reboot-required || (-e /boot/vmlinuz-$(uname -r) && $newest != /boot/vmlinuz-$(uname -r)) ]] &&
    found "reboot-$me" 20 "alerts.reboot" "$me" || found "reboot-$me" 0
}
