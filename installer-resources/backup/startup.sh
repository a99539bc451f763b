# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The configuration with which the restored data in $into goes into service. Nothing in it may keep the server from
# starting: a backup can refer to files, libraries and locales that new hosts do not have.

# keep_live_file PATH: copies a file or directory of the live data directory into the restored one.
keep_live_file() {
  local path target
  path=$(live_path "$1" "$data")
  [[ $path == "$data"/* && -r $path ]] || return 0
  target=$into/data/${path#"$data"/}
  rm -rf --one-file-system "$target" && mkdir -p "${target%/*}" || return
  if [ -d "$path" ]; then
    mkdir "$target" && find "$path/" -mindepth 1 -maxdepth 1 ! -type d -readable -exec cp -a -t "$target" {} +
  else
    cp -a "$path" "$target"
  fi
}

keep_referenced_file() {
  case $3 in
    include | include_if_exists) keep_live_file "$(live_path "$4" "${1%/*}")" ;;
    include_dir) keep_live_includes "$(live_path "$4" "${1%/*}")" ;;
    hba_file | ident_file | ssl_*_file | ssl_crl_dir | krb_server_keyfile) [ -z "$4" ] || keep_live_file "$4" ;;
  esac
}

# keep_live_includes DIRECTORY: only its configuration files, because it may hold anything else too.
keep_live_includes() {
  local file
  [[ $1/ == "$data"/* && -d $1 ]] || return 0
  mkdir -p "$into/data${1#"$data"}" && rm -f "$into/data${1#"$data"}"/*.conf || return
  for file in "$1"/*.conf; do
    keep_live_file "$file" || return
  done
}

# The data goes back in time, but the settings and the access rules do not.
keep_live_configuration() {
  local configured_directory=$data file
  for file in "$data"/*.conf "$data"/server.*; do
    keep_live_file "$file" || return
  done
  visit_configuration "$data" keep_referenced_file || return
  # PostgreSQL 16 and later allow includes in these files too.
  for file in hba ident; do
    file=$(configured_value "$data" "${file}_file" | grep . || echo "pg_$file.conf")
    for_each_setting keep_referenced_file "$(live_path "$file" "$data")" || return
  done
}

is_writable_directory() {
  [[ $1 == @* ]] || { [ -d "$1" ] && [ -w "$1" ]; }
}

# PostgreSQL creates the last component of its log directory.
can_log_to() {
  if [ -e "$1" ]; then is_writable_directory "$1"; else is_writable_directory "${1%/*}/"; fi
}

# is_usable FILE NAME VALUE LINE
is_usable() {
  case $2 in
    include | include_dir) [ -r "$(located "$3" "${1%/*}")" ] ;;
    include_if_exists) ;;
    hba_file | ident_file | ssl_*_file | ssl_crl_dir) [ -z "$3" ] || [ -r "$(located "$3")" ] ;;
    log_directory | stats_temp_directory) can_log_to "$(located "$3")" ;;
    data_directory) [ "$(live_path "$3" /)" = "$data" ] ;;
    # If even an empty line is rejected, the test itself does not work.
    *) is_accepted "$4" || ! is_accepted '' ;;
  esac
}

# disable_line FILE NUMBER NAME [REPLACEMENT]: files outside the data directory are the node's, and are not changed.
# The value is not reported, because it could be a secret.
disable_line() {
  local path lines
  [[ $1 == "$data"/* ]] || return 0
  path=$(located "$1")
  mapfile -t lines <"$path"
  lines[$2 - 1]="${4:+$4 }# Disabled by futago restore: ${lines[$2 - 1]}"
  rm "$path" && printf '%s\n' "${lines[@]}" >"$path" && result setting-disabled "$3" "$1:$2"
}

disable_unusable_setting() {
  case $3 in
    *_preload_libraries) filter_list "$4" has_library ;;
    unix_socket_directories) filter_list "$4" is_writable_directory ;;
    *)
      is_usable "$1" "$3" "$4" "$5" || disable_line "$1" "$2" "$3"
      return
      ;;
  esac
  [ -z "$lost_items" ] || disable_line "$1" "$2" "$3" "${kept_items:+$(setting_line "$3" "$kept_items")}"
}

# override_setting LINE
override_setting() {
  echo "$1" >>"$into/data/postgresql.auto.conf" && result setting-added "$1"
}

# Prints the certificate's path and the key's.
tls_files() {
  configured_value "$into/data" ssl_cert_file | grep . || echo server.crt
  configured_value "$into/data" ssl_key_file | grep . || echo server.key
}

# fit_tls FILES: the output of tls_files before any line was disabled. A certificate is useless without its own key.
fit_tls() {
  local configured_directory=$into/data file
  [ "$(evaluate_setting "ssl = '$(configured_value "$into/data" ssl)'" ssl)" = on ] || return 0
  if [ "$(tls_files)" != "$1" ] && [ "$(tls_files)" != $'server.crt\nserver.key' ]; then
    override_setting "ssl_cert_file = 'server.crt'" && override_setting "ssl_key_file = 'server.key'" || return
  fi
  while IFS= read -r file; do
    if [ ! -r "$(located "$file")" ]; then
      override_setting 'ssl = off'
      return
    fi
  done < <(tls_files)
}

# The new hosts might be much smaller than those that the backup's shared_buffers was chosen for.
fit_memory() {
  local pages memory_kib
  pages=$(evaluate_setting "shared_buffers = '$(configured_value "$into/data" shared_buffers)'" shared_buffers) || return 0
  read -r _ memory_kib _ </proc/meminfo || return
  ((pages * 8 <= memory_kib / 2)) || override_setting "shared_buffers = '$((memory_kib / 4096))MB'"
}

disable_unusable_settings() {
  local before
  before=$(tls_files)
  visit_configuration "$into/data" disable_unusable_setting && fit_tls "$before"
}
