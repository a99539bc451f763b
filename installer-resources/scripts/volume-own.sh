{{! Sets $own to the logical volumes that Futago created for this disk. }}
{{! shellcheck disable=SC1083,SC2034 }}
group={{group}} name={{name}} draft={{draft}} tag={{tag}} own=''
if command -v lvm >/dev/null; then
  own=$(timeout 30 lvm lvs --readonly --noheadings --options lv_name \
    --select "vg_name=$group && (lv_name=$name || lv_name=$draft) && lv_tags={$tag}") || exit 2
fi
