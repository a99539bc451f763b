{{! Loads the pcs commands in the file $1 as one change of the CIB. }}
set -e
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cibadmin --empty >"$work/ours"
sh "$1" "$work/ours"
cibadmin --query >"$work/old"
cp "$work/old" "$work/new"
ours() { CIB_file="$work/ours" cibadmin --query --scope "$1"; }
CIB_file="$work/new" cibadmin --replace --scope resources --xml-text "$(ours resources)"
for part in crm_config rsc_defaults constraints; do
  CIB_file="$work/new" cibadmin --modify --allow-create --scope $part --xml-text "$(ours $part)"
done
pcs cluster cib-push "$work/new" diff-against="$work/old"
