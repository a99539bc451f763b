{{! psql sends only a hash, and these settings keep that out of the log and the statistics. }}
SET log_statement = none;
SET log_min_error_statement = panic;
SET log_min_duration_statement = -1;
SET log_min_duration_sample = -1;
SET log_transaction_sample_rate = 0;
SET track_activities = off;
SET pgaudit.log = none;
SET password_encryption = 'scram-sha-256';
SELECT {{login}} AS login \gset
BEGIN;
\password :"login"
{{password}}
{{password}}
{{statements}}COMMIT;
