{{! The file can also contain the private key, which must stay on the node. }}
SET statement_timeout = '20s';
SELECT jsonb_build_object('kind', 'certificate', 'text', found[1]) FROM regexp_matches(
  CASE WHEN current_setting('ssl')::boolean THEN pg_read_file(current_setting('ssl_cert_file')) END,
  '-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----', 'g') found;
