#!/bin/bash
# Runs SeaweedFS in the working directory, with the key "futago" and the bucket "backups", and then creates "ready".
# Arguments: the address to listen on, and the secret access key.
set -euo pipefail
request=(curl -fsS -m 10 --noproxy '*' --cacert certificate --aws-sigv4 aws:amz:us-east-1:s3 -u "futago:$2")

await() {
  until "${request[@]}" "$@"; do
    ((SECONDS < 170)) || exit
    sleep 1
  done
}

openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out certificate -subj /CN=bucket -addext "subjectAltName=IP:$1"
printf '{"identities": [{"name": "futago", "actions": ["Admin"], "credentials": [%s]}]}' \
  "{\"accessKey\": \"futago\", \"secretKey\": \"$2\"}" >s3.json
mkdir data
/var/cache/futago/seaweedfs/4.18/bin/weed server -dir=data "-ip=$1" -master.volumeSizeLimitMB=200 -volume.max=30 \
  -s3 -s3.port=8333 -s3.config=s3.json -s3.key.file=key -s3.cert.file=certificate &
await "https://$1:8333/"
await -X PUT "https://$1:8333/backups"
# The volume server registers later than the gateway answers.
await -X PUT --data-binary @certificate "https://$1:8333/backups/ready"
touch ready
wait
