# shellcheck shell=bash
# shellcheck disable=SC2154 # The program sets self and mount.
# Written by Futago, the same on both nodes. To undo: futago remove.
# The sandbox of a temporary server. WAL contains absolute paths, so a server that replays it would write into the
# live tablespaces. In the sandbox it sees the system's programs read-only and its own directory, and has no network.

# Prints the directories with the system's programs, parents first. A bind mount shows only one file system, so those
# that are mounted below them are listed too, and so are the places that links lead to.
system_paths() {
  local target
  {
    printf '%s\n' /usr /etc /bin /sbin /lib /lib64
    realpath "${self%/*}" "${BASH_SOURCE[0]%/*}" "$(dirname "$(realpath "$(command -v postgres)")")/.."
    findmnt --raw --noheadings --output TARGET | grep -E '^/(usr|etc|bin|sbin|lib|lib64)/' | while read -r target; do
      printf '%b\n' "$target"
    done
  } | sort -u
}

# Runs as root in new namespaces, without the rest of this program.
# Arguments: mount point, the server's directory, the replicated disk, the system paths, the command to run as postgres.
enter_sandbox() {
  local root=$1 directory=$2 disk=$3 paths=$4 path
  set -e
  umask 0
  mount -t tmpfs -o mode=1777,size=16m,nosuid futago-sandbox "$root"
  cd "$root"
  mkdir -p dev/shm tmp host proc
  mount -t tmpfs -o mode=1777,nosuid futago-sandbox dev/shm
  while IFS= read -r path; do
    if [ "$path" = "$disk" ]; then
      mount -t tmpfs -o mode=1777,size=1m,nosuid futago-sandbox ".$path"
    elif [[ $path == / || $path == "$disk"/* ]]; then
      continue
    elif [ -L "$path" ]; then
      cp --no-dereference "$path" ".$path"
    elif [ -e "$path" ]; then
      [ -e ".$path" ] || mkdir -p ".$path"
      # A file system further down, such as a user's FUSE mount, may refuse. The server reports it if it needs that one.
      mount --bind -o ro "$path" ".$path" 2>/dev/null || [[ $path == /*/* ]]
    fi
  done <<<"$paths"
  mkdir -p ".$directory"
  for path in /dev/null /dev/zero /dev/urandom; do
    touch ".$path"
    mount --bind "$path" ".$path"
  done
  mount --bind "$directory" ".$directory"
  # postgres could have replaced the directory with a link to someone else's.
  [ "$(stat -c %U ".$directory")" = postgres ]
  # Only umount needs /proc, through which the server could reach the live one's files.
  mount -t proc proc proc
  pivot_root . host
  # A namespace that kept the replicated disk mounted would block a failover.
  umount --lazy --no-mtab --no-canonicalize /host /proc
  cd "$directory"
  exec setpriv --reuid postgres --regid postgres --init-groups --no-new-privs "${@:5}"
}

# run_in_sandbox DIRECTORY OPTIONS COMMAND...: as root. OPTIONS are further ones for unshare(1).
run_in_sandbox() (
  root=/run/futago-sandbox
  mkdir -p "$root" || exit
  # Otherwise, the data disk could be unmounted while the sandbox still has it, and DRBD could not be demoted.
  [[ $1 != "$mount"/* ]] || { touch "$mount/futago-scratch.pin" && exec 4<"$mount/futago-scratch.pin"; } || exit
  # shellcheck disable=SC2086 # The options are several words.
  exec unshare --mount --net --ipc $2 --propagation private bash -c "$(declare -f enter_sandbox); enter_sandbox \"\$@\"" \
    sandbox "$root" "$1" "$mount" "$(system_paths)" "${@:3}"
)
