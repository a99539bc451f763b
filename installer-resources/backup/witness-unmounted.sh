# shellcheck shell=sh
# Prints a mount point at or above a directory that fstab or a mount unit lists, but that is not mounted.
# Argument: the directory, which need not exist, and can be a symbolic link.
set -eu

resolved=$(timeout 30 realpath -m "$1")
listed=$(
  for file in /etc/fstab /etc/systemd/system/*.mount /usr/lib/systemd/system/*.mount; do
    [ -f "$file" ] || continue
    case $file in
      *.mount) awk 'sub(/^[ \t]*Where[ \t]*=[ \t]*/, "") { sub(/[ \t\r]+$/, ""); print }' "$file" ;;
      *) awk '$1 !~ /^#/ { gsub(/\\040/, " ", $2); print $2 }' "$file" ;;
    esac || exit
  done
)
printf '%s\n' "$listed" | sed -n 's|//*|/|g; s|/$||; /^\//p' | while read -r point; do
  case $1/ in "$point"/*) ;; *)
    case $resolved/ in "$point"/*) ;; *) continue ;; esac ;;
  esac
  # An automount point gets its file system on the first access.
  timeout 30 stat "$point/." >/dev/null 2>&1 || :
  findmnt --noheadings --types noautofs --mountpoint "$point" >/dev/null || { echo "$point" && break; }
done
