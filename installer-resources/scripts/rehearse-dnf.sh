rpm -q {{packages}} >/dev/null 2>&1 && exit 0
home=$(mktemp -d /var/tmp/futago.XXXXXX) || exit 2
trap 'rm -rf "$home"' EXIT
trap 'exit 2' HUP INT TERM
# What dnf knows already need not be fetched again; packages that it kept are left where they are.
for each in /var/cache/dnf/*.solv* /var/cache/dnf/*/[!p]*; do
  [ -e "$each" ] || continue
  to=$home/${each#/var/cache/dnf/}
  mkdir -p "${to%/*}" && cp -R -p "$each" "$to" || exit 2
done
known=$(cat /etc/yum.repos.d/*.repo) && more= || exit 2
case $known in *'['*']'*) ;; *) exit 2 ;; esac
{{#off}}
case $known in *'[{{.}}]'*) more="$more --enablerepo={{.}}" ;; esac
{{/off}}
{{#new}}
( {{known}} ) || more="$more --repofrompath={{name}}-futago,{{address}}"
{{/new}}
{{#archive}}
# Only one of the two might have this version.
more="$more --repofrompath=pgdg-archived,{{.}} --setopt=pgdg-archived.skip_if_unavailable=1 --setopt=pgdg-futago.skip_if_unavailable=1"
{{/archive}}
rehearse() {
  LC_ALL=C timeout 60 dnf --disableplugin=generate_completion_cache --setopt=cachedir="$home" --setopt=persistdir="$home/state" \
    --setopt=logdir="$home" --setopt='pgdg*.module_hotfixes=1' {{exclude}} $more "$@" 2>&1
}
said=$(rehearse --assumeno install {{packages}})
case $?:$said in
  0:*'Nothing to do.'* | 1:*'Operation aborted'*) ;;
  1:*'Failed to download metadata'* | 1:*'Cannot download'*) echo "$said" >&2; exit 2 ;;
  1:*Error:\ *) echo "$said" | sed -n '/^Error: /,$p; /filtered out/p'; exit 1 ;;
  *) echo "$said" >&2; exit 2 ;;
esac
size=$(echo "$said" | sed -n 's/^Installed size: \([0-9]*\).* M.*/\1/p; s/^Installed size: \([0-9]*\).* G.*/\1000/p')
[ -z "$size" ] || fits /usr "$size" 'the packages take'
wanted=$(rehearse -q repoquery --latest-limit=1 --requires {{module}}) || { echo "$wanted" >&2; exit 2; }
wanted=$(echo "$wanted" | sed -n 's/^kernel >= //p') && now=$(uname -r) || exit 2
case $now:$wanted in [0-9]*:) exit 0 ;; [0-9]*:[0-9]*) ;; *) exit 2 ;; esac
case $now in "$wanted"*) exit 0 ;; esac
first=$(printf '%s\n' "$now" "$wanted" | sort -V) || exit 2
case $first in "$wanted"*) ;; "$now"*) echo "kernel $now < $wanted"; exit 1 ;; *) exit 2 ;; esac
