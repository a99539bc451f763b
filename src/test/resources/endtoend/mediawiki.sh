#!/bin/bash
# Debian's MediaWiki, with PHP's own web server on the loopback interface. Arguments: a directory, a verb, its arguments.
set -eu -o pipefail
home=$1 url=http://127.0.0.1:8088
export MW_CONFIG_FILE=$home/LocalSettings.php
case $2 in
  install)
    php /usr/share/mediawiki/maintenance/install.php --confpath "$home" --server $url --scriptpath '' --dbtype postgres \
      --dbserver "$3" --dbname wiki --dbuser wiki --dbpass wiki-password --installdbuser wiki --installdbpass wiki-password \
      --pass not-a-real-password Office Admin
    ;;
  point-at) sed -i "/^.wgDBserver = /s/\".*\"/\"$3\"/" "$MW_CONFIG_FILE" ;;
  serve) exec php -d opcache.revalidate_freq=0 -S "${url#*//}" -t /usr/share/mediawiki ;;
  write)
    curl -sS --noproxy '*' -m 120 -d 'action=edit&format=json&token=%2B%5C' -d "title=$3" --data-urlencode "text=$4" $url/api.php
    ;;
  read) curl -fsS --noproxy '*' -m 120 --retry 5 --retry-connrefused "$url/index.php?action=raw&title=$3" ;;
  search) curl -fsS --noproxy '*' -m 120 "$url/api.php?action=query&format=json&list=search&srwhat=text&srsearch=$3" ;;
esac
