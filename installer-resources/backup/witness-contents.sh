# shellcheck shell=sh
# Prints the free bytes for the backups on the witness, and then a cluster's encrypted archive.info in Base64 if it exists.
# Arguments: the directory, which need not exist yet, and the cluster's name.
set -eu

existing=$1
while [ ! -d "$existing" ]; do
  existing=$(dirname "$existing")
done
blocks=$(stat -f -c '%a*%S' "$existing")
# shellcheck disable=SC2004 # It holds an expression.
echo "$(($blocks))"

info=$1/archive/$2/archive.info
if error=$(LC_ALL=C stat "$info" 2>&1 >/dev/null); then
  base64 -w 0 "$info"
else
  case $error in
    *'No such file'*) ;;
    *) echo "$error" >&2 && exit 1 ;;
  esac
fi
