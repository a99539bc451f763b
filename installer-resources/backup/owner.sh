# Whose the backups on a share are, before there is a user postgres. Prints "free USER GROUP" with their numbers,
# "taken USER NAME", or "any" where the number does not matter or is settled.
archive={{archive}}
! getent passwd postgres >/dev/null || { echo any; exit; }
owner=$(timeout -s KILL 30 stat -L -c '%u %g' "$archive") || exit
# A share that takes everybody for one user lets a stranger in, too.
! timeout -s KILL 30 setpriv --reuid 64999 --regid 64999 --clear-groups test -w "$archive" || { echo any; exit; }
if user=$(getent passwd "${owner% *}"); then echo "taken ${owner% *} ${user%%:*}"
elif getent group "${owner#* }" >/dev/null; then echo "free ${owner% *} -"
else echo "free $owner"
fi
