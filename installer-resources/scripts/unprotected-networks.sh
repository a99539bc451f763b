{{! Lists the network configurations that drop their addresses when the carrier is lost. }}
for file in /run/systemd/network/*.network /etc/systemd/network/*.network; do
  [ -e "$file" ] || continue
  keep=/etc/systemd/network/${file##*/}.d/futago.conf
  known=
  [ ! -e "$keep" ] || while read -r line; do
    [ "$line" != IgnoreCarrierLoss=yes ] || known=yes
  done <"$keep"
  [ -n "$known" ] || echo "${file##*/}"
done
[ ! -d /etc/NetworkManager/conf.d ] || [ -e /etc/NetworkManager/conf.d/futago.conf ] || echo NetworkManager
