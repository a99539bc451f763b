-- Holds an import in the middle of its rows, for as long as the file /run/gate exists on the node.
CREATE FUNCTION public.gate() RETURNS boolean LANGUAGE plpgsql SET search_path = pg_catalog AS $$
BEGIN
  WHILE current_database() LIKE 'futago%' AND (pg_stat_file('/run/gate', true)).size IS NOT NULL LOOP
    PERFORM pg_sleep(0.1);
  END LOOP;
  RETURN true;
END $$;
-- A load skips the checks of a table, but not those of a domain.
CREATE DOMAIN public.waiting AS int CHECK (public.gate());
CREATE TABLE public.gated (n public.waiting);
INSERT INTO public.gated VALUES (1);
