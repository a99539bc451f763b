-- Written by Futago, the same on both nodes. To undo: futago remove.
-- Records the present version of the C library (if :libc) and of ICU (if :icu), so that PostgreSQL no longer warns.
SELECT format('ALTER COLLATION %s.%I REFRESH VERSION', collnamespace::regnamespace, collname) FROM pg_collation
WHERE CASE WHEN (:libc AND collprovider = 'c' OR :icu AND collprovider = 'i')
    AND collencoding IN (-1, pg_char_to_encoding(getdatabaseencoding()))
    AND (collprovider = 'c' OR getdatabaseencoding() <> 'SQL_ASCII')
  THEN collversion <> pg_collation_actual_version(oid) END \gexec
SELECT format('ALTER DATABASE %I REFRESH COLLATION VERSION', datname) FROM pg_database d, to_jsonb(d) AS fields
WHERE datname = current_database() AND fields ->> 'datcollversion' IS NOT NULL
  AND (:libc AND fields ->> 'datlocprovider' = 'c' OR :icu AND fields ->> 'datlocprovider' = 'i') \gexec
