-- Unlogged tables and sequences are emptied by a crash, which is what a failover after a power loss is.
SELECT format('ALTER TABLE %s SET LOGGED', oid::regclass) FROM pg_class WHERE relpersistence = 'u' AND relkind = 'r' \gexec
SELECT format('ALTER SEQUENCE %s SET LOGGED', oid::regclass) FROM pg_class WHERE relpersistence = 'u' AND relkind = 'S' \gexec
