{{! Creates the logical volume under a temporary name, so that its real name never shows what the extents held before. }}
{{! shellcheck disable=SC1083 }}
group={{group}} name={{name}} draft={{draft}} tag={{tag}} gib={{gib}}
device=/dev/$group/$draft
left=$(lvm lvs --noheadings --options lv_name --select "lv_name=$draft && lv_tags={$tag}" "$group") || exit
[ -z "$left" ] || lvm lvremove --yes "$group/$draft" || exit
lvm lvcreate --yes --wipesignatures y --zero y --addtag "$tag" --size "${gib}g" --name "$draft" "$group" || exit
size=$(blockdev --getsize64 "$device") || exit

# LVM does not recognize all DRBD metadata. DRBD looks for it at the end, and at the end of the disk that it used last.
last=0
[ ! -s {{lastSizeFile}} ] || read -r last _ <{{lastSizeFile}}
for end in 4194304 "$last" "$size"; do
  if [ "$end" -lt 4194304 ] || [ "$end" -gt "$size" ]; then continue; fi
  dd if=/dev/zero of="$device" bs=4096 seek=$((end / 4096 - 1024)) count=1024 conv=notrunc,fsync status=none || exit
done
lvm lvrename "$group" "$draft" "$name"
