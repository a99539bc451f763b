# shellcheck shell=sh
# Succeeds if the record describes this cluster's data. While both disks are up to date, it must name both nodes.
if [ ! -s '{{status}}' ]; then
  echo 'futago-record has not reported yet. See "journalctl -u futago-record".'
  exit 1
fi
read -r _ standing holders _ <'{{status}}' || exit 2
case "$standing $holders" in
  'holder {{one}},{{two}}' | 'holder {{two}},{{one}}') exit 0 ;;
  'holder '* | 'behind '* | 'incomplete '*) ({{isMirroring}}) || exit 0 ;;
esac
echo "This copy: $standing. Holders: $holders. See \"futago status\" and \"journalctl -u futago-record\"."
exit 1
