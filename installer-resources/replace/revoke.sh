# shellcheck shell=sh
# Revokes a certificate on the witness. Arguments: the NSS database, the certificate.
# corosync-qnetd notices the change without a restart, which would cost its clusters their vote.
set -e
serial=$(openssl x509 -inform DER -in "$2" -noout -serial)
now=$(date -u +%Y%m%d%H%M%SZ)
if crlutil -L -d "$1" -n 'QNet CA' 2>/dev/null | grep -q 'This Update'; then create_or_modify=-M; else create_or_modify=-G; fi
printf 'update=%s\naddcert %d %s\n' "$now" "0x${serial#serial=}" "$now" |
  crlutil $create_or_modify -d "$1" -n 'QNet CA' -f "$1/pwdfile.txt" >/dev/null
mv "$2" "$2.revoked"
