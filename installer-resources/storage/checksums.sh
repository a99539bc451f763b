# shellcheck shell=bash
# Written by Futago. Checks PostgreSQL's data checksums on this node's disk while the database runs.
# pg_checksums only accepts a stopped cluster. It therefore gets an empty, stopped cluster
# with links to the real data directories, which it only reads.

CHECKSUM_PASSES=4

# link_scratch_cluster DIRECTORY
link_scratch_cluster() {
  chown postgres: "$1" &&
    as_postgres "$PG_BIN/initdb" --data-checksums --no-sync -D "$1" >/dev/null 2>&1 &&
    as_postgres mkdir "$1/base/live" &&
    as_postgres ln -s "$MOUNT/data/base" "$MOUNT/data/global" "$1/base/live" &&
    as_postgres rmdir "$1/pg_tblspc" &&
    as_postgres ln -s "$MOUNT/data/pg_tblspc" "$1"
}

# pg_checksums skips a page whose header says that it is unused, even if the rest of the page is not zero.
# PostgreSQL rejects such a page. Prints "FILE block N" for each.
# It runs as postgres, which owns the files and could replace one with a link.
pages_without_header() {
  as_postgres python3 -I - "$MOUNT/data" <<'END'
import glob, os, re, sys

PAGE, UPPER = 8192, slice(14, 16)
os.chdir(sys.argv[1])
for path in glob.glob("global/*") + glob.glob("base/*/*") + glob.glob("pg_tblspc/*/*/*/*"):
    if not re.fullmatch(r"\d+(_[a-z]+)?(\.\d+)?", os.path.basename(path)):
        continue
    try:
        with open(path, "rb", buffering=1 << 20) as file:
            for block, page in enumerate(iter(lambda: file.read(PAGE), b"")):
                if page[UPPER] == b"\0\0" and page.strip(b"\0"):
                    print(path, "block", block)
    except FileNotFoundError:
        pass
END
}

# bad_pages DIRECTORY prints "FILE block N" for each bad page. Fails if the scan did not finish,
# for example because a table was dropped during it.
bad_pages() {
  local said
  # The page cache could hold a good copy of a page that is bad on the disk.
  sync -f "$MOUNT" && echo 1 >/proc/sys/vm/drop_caches || return
  said=$(as_postgres "$PG_BIN/pg_checksums" --check -D "$1" 2>&1)
  [[ $said == *'Bad checksums:'* ]] || return
  {
    sed -nE "s#.*failed in file \"$1/(base/live/)?([^\"]+)\", block ([0-9]+).*#\\2 block \\3#p" <<<"$said"
    pages_without_header
  } | sort
}

# A page that is being written can look bad once. A page is damaged if two scans find it bad.
do_check_checksums() {
  local enabled pass pages suspects=
  data_is_mounted || fail not-active
  enabled=$(query 30 postgres 'SHOW data_checksums' 2>&1) || fail not-checked "$enabled"
  if [ "$enabled" = off ]; then
    emit checksums off
    return
  fi
  scratch=$(mktemp -d /var/tmp/futago-checksums-XXXXXX) || fail not-checked mktemp
  trap 'rm -rf --one-file-system "$scratch"' EXIT
  link_scratch_cluster "$scratch" || fail not-checked initdb
  for ((pass = 0; pass < CHECKSUM_PASSES; pass++)); do
    pages=$(bad_pages "$scratch") || continue
    if [ -n "$suspects" ]; then
      pages=$(comm -12 <(echo "$suspects") <(echo "$pages"))
      if [ -n "$pages" ]; then
        emit checksums bad "$(wc -l <<<"$pages")" "${pages%%$'\n'*}"
        return
      fi
    fi
    if [ -z "$pages" ]; then
      emit checksums good
      return
    fi
    suspects=$pages
  done
  fail not-checked pg_checksums
}
