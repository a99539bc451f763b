# shellcheck shell=sh
# The shared memory that this node can give to PostgreSQL.

# Prints the limit in MiB. Argument: the value of huge_pages.
shared_memory_limit() {
  read -r overcommit </proc/sys/vm/overcommit_memory && read -r surplus </proc/sys/vm/nr_overcommit_hugepages || surplus=0
  awk -v huge="$1" -v overcommit="$overcommit" -v surplus="$surplus" '
    { size[$1] = $2 }
    END {
      kib = overcommit == 2 ? size["CommitLimit:"] : size["MemTotal:"] + size["SwapTotal:"]
      pages = (size["HugePages_Total:"] + surplus) * size["Hugepagesize:"]
      # Hugetlb also counts the pages of other sizes.
      if (size["Hugetlb:"] > pages) pages = size["Hugetlb:"]
      if (huge == "on" || (huge == "try" && pages > kib)) kib = pages
      printf "%.0f\n", kib / 1024
    }' /proc/meminfo
}
