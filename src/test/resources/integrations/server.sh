#!/bin/bash
# Starts a server on the host of debian13.sh, and waits until it is ready. The server ends with the host.
#   server.sh s3 SECRET        SeaweedFS on port 8333, with the key "futago" and the bucket "backups"
#   server.sh sftp KEY LIMIT   OpenSSH on port 22, for postgres with that public key file and limit of open files
#   server.sh ntfy             ntfy on port 443. Prints a token that may only publish to the topic "alerts"
#   server.sh smtps PASSWORD   OpenSMTPD on port 465, with the user "it". All mail goes to /var/mail/nobody
set -euo pipefail
certificate=/etc/ssl/servers.crt key=/etc/ssl/servers.key log=/var/log/$1.log

start() {
  setsid "$@" </dev/null >"$log" 2>&1 &
}

await() {
  until "$@" >/dev/null 2>&1; do
    if ((SECONDS > 50)) || ! kill -0 $!; then
      echo "The server did not become ready: $*" >&2
      tail -n 20 "$log" >&2
      exit 1
    fi
    sleep 0.2
  done
}

is_listening() {
  [ -n "$(ss -Hltn "sport = $1")" ]
}

start_s3() {
  local request=(curl -fsS -m 10 --aws-sigv4 aws:amz:us-east-1:s3 -u "futago:$1")
  mkdir /srv/s3
  printf '{"identities": [{"name": "futago", "actions": ["Admin"], "credentials": [%s]}]}' \
    "{\"accessKey\": \"futago\", \"secretKey\": \"$1\"}" >/etc/s3.json
  start /var/cache/futago/seaweedfs/4.18/bin/weed server -dir=/srv/s3 -ip=127.0.0.1 -master.volumeSizeLimitMB=200 \
    -volume.max=30 -s3 -s3.port=8333 -s3.config=/etc/s3.json -s3.key.file=$key -s3.cert.file=$certificate
  await "${request[@]}" https://servers.test:8333/
  await "${request[@]}" -X PUT https://servers.test:8333/backups
  # The volume server registers later than the gateway answers.
  await "${request[@]}" -X PUT --data-binary @$certificate https://servers.test:8333/backups/ready
}

start_sftp() {
  mkdir -p /run/sshd
  install -m 644 "$1" /etc/ssh/authorized_keys
  cat >/etc/ssh/sshd_config <<END
ListenAddress 127.0.0.1
AuthorizedKeysFile /etc/ssh/authorized_keys
UsePAM yes
Subsystem sftp prlimit --nofile=$2 /usr/lib/openssh/sftp-server
END
  start /usr/sbin/sshd -D -e
  await is_listening 22
}

start_ntfy() {
  mkdir -p /etc/ntfy /srv/ntfy
  printf '%s\n' 'listen-http: "127.0.0.1:80"' 'listen-https: "127.0.0.1:443"' "key-file: $key" \
    "cert-file: $certificate" 'auth-file: /srv/ntfy/users.db' 'auth-default-access: deny-all' >/etc/ntfy/server.yml
  start ntfy serve
  await curl -fsS -m 10 https://servers.test/v1/health
  {
    NTFY_PASSWORD=unused ntfy user add cluster
    ntfy access cluster alerts write-only
    ntfy access everyone alerts read-only
    ntfy token add cluster
  } 2>&1 | grep -o 'tk_[a-z0-9]*'
}

start_smtps() {
  echo "it $(smtpctl encrypt "$1")" >/etc/smtpd.users
  cat >/etc/smtpd.conf <<END
pki servers cert "$certificate"
pki servers key "$key"
table users file:/etc/smtpd.users
listen on 127.0.0.1 smtps pki servers hostname servers.test auth <users>
action "keep" mbox virtual { "@" = "nobody" }
match auth from any for any action "keep"
END
  start smtpd -d
  await is_listening 465
}

"start_$1" "${@:2}"
