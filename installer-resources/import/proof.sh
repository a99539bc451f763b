# shellcheck shell=bash
# Compares the source with its copy. The same queries describe both, one fact per line: KIND, NAME, VALUES.

# The settings under which a value has the same text on every server.
readonly CANONICAL_TEXT='-c TimeZone=GMT -c DateStyle=ISO,MDY -c IntervalStyle=postgres -c bytea_output=hex -c lc_monetary=C'
readonly SHOWN_TABLES=2000 SHOWN_DIFFERENCES=10

# read_facts INDEX [BEGIN]: runs the statements of standard input.
read_facts() {
  [ "${encodings[$1]}" != SQL_ASCII ] || local -x PGCLIENTENCODING=SQL_ASCII
  with_options "$CANONICAL_TEXT" psql -XAtqw -F $'\t' -v ON_ERROR_STOP=1 -v "source_version=$source_version" \
    -v "hidden=$hidden_schemas" -v "skipped=$skipped_extensions" -v "begin=${2:-BEGIN}"
}

# hash_source INDEX [SNAPSHOT]
hash_source() {
  step compare "${names[$1]}" on_source "${names[$1]}" read_facts "$1" \
    "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY${2:+"; SET TRANSACTION SNAPSHOT '$2'"}" \
    <<<"$ALL_SCHEMAS_SQL $ROWS_SQL" >"$work/$1/source.rows"
}

hash_copy() {
  step compare "${names[$1]}" on_cluster "${copies[$1]}" read_facts "$1" >"$work/$1/copy.rows" <<<"$ALL_SCHEMAS_SQL $ROWS_SQL"
}

# A sequence can advance during the dump, whatever the locks and snapshots.
copy_sequences() {
  {
    printf '%s\n' "CREATE TEMPORARY TABLE source (kind text, name text, value bigint, called boolean);
      COPY source FROM STDIN (FORMAT csv, DELIMITER E'\\t', QUOTE E'\\b');"
    grep -a $'^sequence\t' "$work/$1/source.catalog"
    printf '%s\n' '\.' "SELECT setval(c.oid, value, called) FROM source, pg_class c, pg_namespace n
      WHERE relkind = 'S' AND n.oid = relnamespace AND name = translate(nspname || '.' || relname, E'\\t\\n\\r', '???');"
  } | on_cluster "${copies[$1]}" read_facts "$1" >/dev/null
}

# compare INDEX: prints the proof.
compare() {
  local directory=$work/$1 name=${targets[$1]} side table rows hash count
  # Reading the large objects again takes no longer than the load did.
  await_file "$directory/cataloged" $((2 * SECONDS + SOURCE_TIMEOUT_SECONDS))
  step compare "$name" copy_sequences "$1"
  step compare "$name" on_cluster "${copies[$1]}" read_facts "$1" >"$directory/copy.catalog" <<<"$BEHAVIOR_SQL $CATALOG_SQL"
  for side in source copy; do
    {
      sort "$directory/$side.rows" "$directory/$side.catalog" >"$directory/$side.all" &&
        grep -av $'^extension-table\t' "$directory/$side.all" >"$directory/$side" &&
        [ "$(grep -acx end "$directory/$side")" = 2 ]
    } || abort compare "$name" "the description of the $side is incomplete"
  done
  cmp -s "$directory/source" "$directory/copy" || abort differs "$name" \
    "$(comm -23 "$directory/source" "$directory/copy" | head -n "$SHOWN_DIFFERENCES" | paste -s -d ';')" \
    "$(comm -13 "$directory/source" "$directory/copy" | head -n "$SHOWN_DIFFERENCES" | paste -s -d ';')"

  grep -a $'^table\t' "$directory/copy" | sed -n "1,${SHOWN_TABLES}p" | while IFS=$'\t' read -r _ table rows hash; do
    result table "$name" "$table" "$rows" "$hash"
  done
  read -r -a count < <(awk -F '\t' '{ facts[$1]++ } $1 == "table" { rows += $3 } $1 == "large-objects" { large = $2 }
    END { printf "%d %.0f %d %d %d %d\n", facts["table"], rows, facts["sequence"], large, facts["object"], facts["grant"] }' \
    "$directory/copy")
  result equal "$name" "${count[@]}"
  cat "$directory/sort-order"
  table=$(comm -23 "$directory/source.all" "$directory/copy.all" | cut -f 2 | paste -s -d ' ')
  [ -z "$table" ] || result extension-rows "$name" "$table"
}

# Sorts a sample of the copy's text on both servers. Another order is no loss of data, but applications can see it.
compare_sort_order() {
  local sample sorting on_source in_copy first second
  sample=$(step compare "${names[$1]}" on_cluster "${copies[$1]}" read_facts "$1" <<<"$ALL_SCHEMAS_SQL $SAMPLE_SQL") || exit
  sample=$(sort -u <<<"$sample" | grep . | paste -s -d ,)
  sorting="SELECT hex FROM unnest('{$sample}'::text[]) hex
    ORDER BY convert_from(decode(hex, 'hex'), getdatabaseencoding()) COLLATE \"default\", hex COLLATE \"C\""
  on_source=$(step compare "${names[$1]}" on_source "${names[$1]}" sql "$sorting") || exit
  in_copy=$(step compare "${names[$1]}" on_cluster "${copies[$1]}" sql "$sorting") || exit
  if [ "$on_source" = "$in_copy" ]; then
    result same-order "${targets[$1]}" "$(grep -c . <<<"$in_copy")"
  else
    read -r first second < <(paste <(echo "$on_source") <(echo "$in_copy") | awk '$1 "" != $2 "" && !found++')
    result other-order "${targets[$1]}" "$(text_of "$1" "$first")" "$(text_of "$1" "$second")"
  fi >"$work/$1/sort-order"
}

# text_of INDEX HEX
text_of() {
  on_cluster "${copies[$1]}" sql "SELECT convert_from('\\x$2', getdatabaseencoding())" 2>/dev/null || echo "\\x$2"
}
