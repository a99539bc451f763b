# Written by Futago, from cluster.json. To undo: futago remove.
cluster={{cluster}} nodes=({{nodes}}) address={{address}} port={{port}} mount={{mount}} resource={{resource}}
witness={{witness}} networks=({{networks}}) start={{start}}
me=$HOSTNAME peer=${nodes[0]}
[ "$me" != "$peer" ] || peer=${nodes[1]}

# Where messages go. Passwords, and the addresses that are one, lie in $secrets.
ways=({{ids}})
way() {
  case $1 in
{{#ways}}
  {{id}}) {{values}} ;;
{{/ways}}
  esac
}

# When backups count as old and their archive as slow, in seconds, and the signs by which Futago names a failure.
old={{old}} slow={{slow}}
signs=({{#signs}}
  {{.}}{{/signs}}
)
