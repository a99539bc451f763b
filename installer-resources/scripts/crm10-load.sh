{{! Loads the file $1 with the crm shell of Pacemaker 1.0. }}
if crm_mon -1 2>/dev/null | grep -Eq '\(ocf::|(Masters|Slaves|Started): \['; then
  said=$(crm configure load update "$1" 2>&1); status=$?
else
  said=$(crm configure load replace "$1" 2>&1); status=$?
fi
[ -z "$said" ] || echo "$said"
[ "$status" = 0 ] || exit "$status"
if echo "$said" | grep -Eq '^ERROR:|^Errors found|aborted'; then
  echo "crm committed nothing of $1, although it says that it succeeded" >&2
  exit 1
fi
