# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Reads the owner's PostgreSQL configuration in a data directory, which may be a restored one. Paths are those of the
# live server: whatever they name inside its data directory is looked up in $configured_directory.

readonly MAXIMUM_INCLUDE_DEPTH=10
readonly SETTING_PATTERN="^[[:space:]]*([[:alnum:]_.]+)[[:space:]]*=?[[:space:]]*('((\\\\.|''|[^'\\\\])*)'|\"([^\"]*)\"|([^[:space:]#]*))"

# live_path PATH BASE: the absolute form of a path that may be relative to the directory BASE.
live_path() {
  if [[ $1 == /* ]]; then realpath -ms -- "$1"; else realpath -ms -- "$2/$1"; fi
}

# located PATH [BASE]: where that path is found now.
located() {
  local path
  path=$(live_path "$1" "${2:-$data}")
  if [[ $path/ == "$data"/* ]]; then echo "$configured_directory${path#"$data"}"; else echo "$path"; fi
}

# for_each_setting VISITOR FILE [DEPTH]: calls VISITOR FILE NUMBER NAME VALUE LINE for each line that is not a comment,
# and follows the includes. Files that cannot be read are left out.
for_each_setting() {
  local visitor=$1 file=$2 depth=${3:-0} path lines index name value included
  path=$(located "$file")
  [ -f "$path" ] && [ -r "$path" ] && ((depth <= MAXIMUM_INCLUDE_DEPTH)) || return 0
  mapfile -t lines <"$path"
  for index in "${!lines[@]}"; do
    [[ ! ${lines[index]} =~ ^[[:space:]]*(#|$) ]] || continue
    name='' value=''
    if [[ ${lines[index]} =~ $SETTING_PATTERN ]]; then
      name=${BASH_REMATCH[1],,}
      value=${BASH_REMATCH[3]//\'\'/\'}${BASH_REMATCH[5]}${BASH_REMATCH[6]}
    fi
    "$visitor" "$file" $((index + 1)) "$name" "$value" "${lines[index]}" || return
    [[ $name == include* && -n $value ]] || continue
    value=$(live_path "$value" "${file%/*}")
    if [ "$name" = include_dir ]; then
      for included in "$(located "$value")"/*.conf; do
        for_each_setting "$visitor" "$value/${included##*/}" $((depth + 1)) || return
      done
    else
      for_each_setting "$visitor" "$value" $((depth + 1)) || return
    fi
  done
}

# visit_configuration DIRECTORY VISITOR
visit_configuration() {
  local configured_directory=$1
  for_each_setting "$2" "$data/postgresql.conf" && for_each_setting "$2" "$data/postgresql.auto.conf"
}

# configured_value DIRECTORY NAME: the value that takes effect, or nothing if it is not set.
configured_value() {
  local wanted=$2 found=''
  visit_configuration "$1" remember_value
  echo "$found"
}

remember_value() {
  [ "$3" != "$wanted" ] || found=$4
}

# setting_line NAME VALUE
setting_line() {
  printf "%s = '%s'\n" "$1" "${2//\'/\'\'}"
}

# evaluate_setting LINE NAME: has PostgreSQL read that one line, and prints the value of NAME.
evaluate_setting() {
  mkdir -p "$into/scratch" && printf '%s\n' "$1" >"$into/scratch/postgresql.conf" &&
    postgres -D "$into/scratch" -c "data_directory=$into/scratch" -C "$2" 2>/dev/null
}

# is_accepted LINE: fails for bad syntax, an unknown setting, or a locale or time zone that this node lacks.
is_accepted() {
  evaluate_setting "$1" port >/dev/null
}

# list_items VALUE: prints the items of a comma-separated setting, one per line.
list_items() {
  tr , '\n' <<<"$1" | sed -E 's/^[[:space:]"]+|[[:space:]"]+$//g; /^$/d'
}

# has_library NAME: whether this node can load it. Distributions differ in where they keep PostgreSQL's libraries.
has_library() {
  local prefix directories=('') directory file
  prefix=$(dirname "$(realpath "$(command -v postgres)")")/..
  if [[ $1 != /* ]]; then
    mapfile -t directories < <(configured_value "$configured_directory" dynamic_library_path | tr : '\n')
    directories+=("$prefix"/{lib,lib/postgresql,lib64/pgsql}{,/plugins})
  fi
  for directory in "${directories[@]}"; do
    for file in "$directory/${1#\$libdir/}"{.so,}; do
      [ -f "$file" ] && [[ $(ldd "$file" 2>&1) != *'not found'* ]] && return
    done
  done
  return 1
}

# filter_list VALUE TEST: sets kept_items to the items that pass the test, and lost_items to the others.
filter_list() {
  local item
  kept_items='' lost_items=''
  while IFS= read -r item; do
    if "$2" "$item"; then kept_items+="${kept_items:+,}\"$item\""; else lost_items+="${lost_items:+, }$item"; fi
  done < <(list_items "$1")
}
