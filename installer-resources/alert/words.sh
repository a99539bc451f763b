# Written by Futago: its own sentences, in the cluster's language. To undo: futago remove.
declare -A words=(
{{#words}}
  [{{key}}]={{text}}
{{/words}}
)
