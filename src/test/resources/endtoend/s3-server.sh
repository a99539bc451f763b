#!/bin/bash
# Runs SeaweedFS in the working directory, with the key "futago" and the bucket "backups", and then creates "ready".
# Arguments: the address to listen on, and the secret access key.
set -euo pipefail
trap 'kill -KILL $(jobs -p)' EXIT

openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out certificate -subj /CN=bucket -addext "subjectAltName=IP:$1"
printf '{"identities": [{"name": "futago", "actions": ["Admin"], "credentials": [%s]}]}' \
  "{\"accessKey\": \"futago\", \"secretKey\": \"$2\"}" >s3.json
mkdir data
/var/cache/futago/seaweedfs/4.18/bin/weed server -dir=data "-ip=$1" -master.volumeSizeLimitMB=200 -volume.max=30 \
  -s3 -s3.port=8333 -s3.config=s3.json -s3.key.file=key -s3.cert.file=certificate &
printf '%s\n' '[s3]' 'type = s3' 'provider = Other' "endpoint = https://$1:8333" 'access_key_id = futago' \
  "secret_access_key = $2" >rclone.conf
until env -i rclone --config rclone.conf --ca-cert certificate --retries 1 --low-level-retries 1 copy certificate s3:backups; do
  ((SECONDS < 60)) || exit
  sleep 1
done
touch ready
wait
