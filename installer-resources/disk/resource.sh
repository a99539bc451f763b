# Keeps this node's "disk" line in DRBD's resource file pointed at the data disk. After a change of name, it reads:
#     disk "/dev/sdc"; # cluster.json: disk /dev/sdb;

RESOURCE_FILE=/etc/drbd.d/$RESOURCE.res
MOVED=' # cluster.json: '

# A power loss leaves either the old or the new content. Arguments: the file, its content.
replace_file() {
  local draft=$1.$$.new
  printf '%s\n' "$2" >"$draft" && sync -d "$draft" && mv "$draft" "$1" && sync -d "${1%/*}" && return
  rm -f "$draft"
  fail "Cannot write $1. Check that the system disk is writable and not full."
}

disk_in_statement() {
  local disk=${1#disk }
  disk=${disk%;}
  disk=${disk//\"/}
  echo "${disk//\\\\/\\}"
}

# Sets $configured_disk, which DRBD uses, and $configured_name, which cluster.json has. Also splits the file into
# $before_line, $disk_line and $after_line. Returns 1 if the file has no section for this node. Argument: the file.
read_disk_line() {
  local text pattern=$'^(.*\n  on "_this_host" [^}]*\n    )(disk [^\n]*)(.*)$'
  [ -e "$1" ] || return 1
  text=$(<"$1") || fail "Cannot read $1. Check the system disk."
  [[ $text =~ $pattern ]] || return 1
  before_line=${BASH_REMATCH[1]} disk_line=${BASH_REMATCH[2]} after_line=${BASH_REMATCH[3]}
  configured_disk=$(disk_in_statement "${disk_line%"$MOVED"*}")
  configured_name=$(disk_in_statement "${disk_line#*"$MOVED"}")
}

# Call read_disk_line first. Arguments: the file, the disk.
write_disk_line() {
  local line=${disk_line#*"$MOVED"}
  [ "$2" = "$configured_name" ] || line="disk \"$2\";$MOVED$line"
  [ "$line" = "$disk_line" ] || replace_file "$1" "$before_line$line$after_line"
}

# Points a resource file at the data disk. Argument: the file.
do_configure() {
  local disk
  read_disk_line "$1" || fail "$1 has no disk for this node. Run \"futago apply\"."
  disk=$(do_path "$configured_name") || exit
  write_disk_line "$1" "$disk"
}

# Returns 1 if do_configure would change the file. Argument: the file.
do_is_configured() {
  local disk
  read_disk_line "$1" || return 1
  disk=$(do_path "$configured_name") || exit
  [ "$disk" = "$configured_disk" ]
}

refuse() {
  logger --tag futago-disk --priority local0.warning "$*" 2>/dev/null
  fail "$@"
}

# Fails unless drbdmeta may write to the disk, which it does before every attach. Arguments: the disk, then those of
# drbdmeta. If the data disk has moved, the caller must start again, because drbdadm has already read the old name.
# Pacemaker's agent does: it ignores the failure of its first command, "drbdadm check-resize".
do_admit() {
  local disk=$1
  read_disk_line "$RESOURCE_FILE" || return 0
  search "$configured_name"
  case $result in
  found)
    write_disk_line "$RESOURCE_FILE" "$disks"
    [ "$disk" -ef "$disks" ] ||
      refuse "The data disk is now $disks, not $disk. $RESOURCE_FILE has the new name." \
        "If you ran this command yourself, run it again."
    ;;
  ambiguous)
    refuse "DRBD cannot use the data disk, because these disks are copies of each other: $disks." \
      'Disconnect all but the right one, and run "futago cleanup".'
    ;;
  absent | unreadable)
    [[ " $* " == *' create-md '* ]] ||
      refuse "The data disk ($configured_name in cluster.json) was not found.${disks:+ Unreadable: $disks.}" \
        'Reconnect it and run "futago cleanup", or install a blank disk and run "futago apply".' \
        "If $configured_disk is the data disk, as after restoring an old system disk, run \"bash $0 record\" first."
    ;;
  esac
}
