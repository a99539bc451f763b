{{! Prints why the logical volume does or does not have to be created. LogicalVolume.java lists the answers. }}
{{! shellcheck disable=SC1083 }}
group={{group}} name={{name}} draft={{draft}} tag={{tag}}
# LVM reads every disk, and could wait for a suspended DRBD device. A running cluster therefore does without it.
[ ! -b "/dev/$group/$name" ] || { echo exists; exit 0; }
command -v lvm >/dev/null || { echo no-group; exit 0; }
groups=$(timeout 30 lvm vgs --readonly --noheadings --units b --nosuffix --options vg_name,vg_attr,vg_free) || exit 2
free='' others=''
while read -r each attributes bytes; do
  if [ "$each" = "$group" ]; then
    case $attributes in wz--?-) free=$bytes ;; *) echo "unusable $attributes"; exit 0 ;; esac
  else
    others="$others${each:+ $each}"
  fi
done <<ROWS
$groups
ROWS
[ -n "$free" ] || { echo "no-group$others"; exit 0; }
volumes=$(timeout 30 lvm lvs --readonly --noheadings --units b --nosuffix --options lv_name,lv_size,lv_tags "$group") || exit 2
while read -r each bytes tags; do
  case $each:,$tags, in
    "$name":*) echo "inactive $each"; exit 0 ;;
    # An interrupted run has left it, and the next run deletes it.
    "$draft":*",$tag,"*) free=$((free + bytes)) ;;
    "$draft":*) echo "foreign $each"; exit 0 ;;
  esac
done <<ROWS
$volumes
ROWS
echo "free $free"
