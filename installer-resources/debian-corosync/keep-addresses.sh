for file in /run/systemd/network/*.network /etc/systemd/network/*.network; do
  [ -e "$file" ] || continue
  keep=/etc/systemd/network/${file##*/}.d
  mkdir -p "$keep"
  printf '# Written by Futago: the virtual IP stays, and the node'\''s own addresses while a cable is out.\n# To undo: futago remove, or delete this file.\n[Network]\nKeepConfiguration=static\nIgnoreCarrierLoss=yes\n' >"$keep/futago.conf"
done
if systemctl is-active --quiet systemd-networkd; then
  # A D-Bus that came with Pacemaker's packages has not been started, and networkd needs a moment to connect to it.
  networkctl reload || { systemctl start dbus.service && sleep 5 && networkctl reload; } || exit
fi
if [ -d /etc/NetworkManager/conf.d ]; then
  printf '# Written by Futago: the node keeps its own addresses while a cable is out.\n# To undo: futago remove, or delete this file.\n[device-futago]\nmatch-device=*\nignore-carrier=yes\n' >/etc/NetworkManager/conf.d/futago.conf
  ! systemctl is-active --quiet NetworkManager || systemctl reload NetworkManager
fi
