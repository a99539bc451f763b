{{! Prints whether postgresql.conf enables TLS. }}
sets() {
  grep -Eiq "^[[:space:]]*ssl[[:space:]=]+'?($1)" {{data}}/postgresql.conf
  case $? in 0) ;; 1) return 1 ;; *) exit 2 ;; esac
}
[ -e {{data}}/postgresql.conf ] || { echo unset; exit; }
if sets 'on|true|yes|1'; then echo on
elif [ -s {{data}}/server.crt ] && grep -q '^ssl_cert_file' {{data}}/postgresql.conf; then echo off-with-certificate
elif ! sets 'off|false|no|0'; then echo unset
elif [ -s {{data}}/server.crt ]; then echo off-with-certificate
else echo off
fi
