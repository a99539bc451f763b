# shellcheck shell=bash disable=SC2154
# Written by Futago. To undo: futago remove.
# Downloads the last backup of the off-site copy as a repository of its own, which a node then restores.

readonly DRILL=$VAULT.drill

assemble_repository() {
  local generation kind versions
  for generation in "$DRILL"/download/generations/*; do
    cp --link --recursive --force "$generation/." "$DRILL/repository" || return
  done
  for kind in archive backup; do
    versions=("$DRILL/download/lists/$kind.info".*)
    cp --link "${versions[-1]}" "$DRILL/repository/$kind/$CLUSTER/$kind.info" || return
  done
  chmod -R a+rX "$DRILL"
}

download_for_drill() {
  local index missing
  index=$(read_index "$series/$(index_name)") && remove_drill && mkdir -p "$DRILL/repository" || exit
  missing=$(select_last_backup <<<"$index" | download "$series" "$DRILL/download") || { remove_drill; exit 1; }
  ((missing == 0)) || { remove_drill; fail_with incomplete "$missing"; }
  assemble_repository
}

remove_drill() {
  rm -rf --one-file-system "$DRILL"
}

remove_abandoned_drill() {
  [ -z "$(find "$DRILL" -maxdepth 0 -mmin +1440 2>/dev/null)" ] || remove_drill
}
