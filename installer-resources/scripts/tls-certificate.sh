{{! Creates the server's key and certificate if they are missing. Arguments: directory, common name, other names. }}
umask 077
cd "$1" || exit
if [ ! -s server.key ]; then
  openssl ecparam -name prime256v1 -genkey -noout -out server.key.new && sync && mv server.key.new server.key || exit
fi
if [ ! -s server.crt ]; then
  openssl req -new -x509 -key server.key -days {{days}} -subj "/CN=$2" -addext "subjectAltName=$3" -out server.crt.new && sync &&
    mv server.crt.new server.crt || exit
fi
own=$(openssl pkey -in server.key -passin pass: -pubout) && chmod 0600 server.key || exit
if [ "$own" != "$(openssl x509 -in server.crt -noout -pubkey)" ]; then
  echo "$1/server.crt is no certificate of $1/server.key: move both away, and Futago makes new ones" >&2
  exit 1
fi
