{{! Creates the file system on the start of a large disk; see storage/extend.sh. Arguments: the device, the size. }}
{{! The journal and the number of inodes suit the final size. The kernel has to initialize a table for the inodes. }}
set -e
fallocate --zero-range --length "$2" "$1"
contents=$(mktemp -d)
trap 'rm -r "$contents"' EXIT
chmod 755 "$contents"
echo 'Futago is still extending this file system. Do not delete this file, and do not run resize2fs.' >"$contents/futago-growing"
mkfs.ext4 -d "$contents" -E nodiscard,no_copy_xattrs -i 65536 -J size=256 "$1" "$2"
