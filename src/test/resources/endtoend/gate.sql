-- Holds an import in the middle of its rows, for as long as the file /run/gate exists on the node.
CREATE FUNCTION public.gate() RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  WHILE current_database() LIKE 'futago%' AND (pg_stat_file('/run/gate', true)).size IS NOT NULL LOOP
    PERFORM pg_sleep(0.1);
  END LOOP;
  RETURN true;
END $$;
CREATE TABLE public.gated (n int CHECK (public.gate()));
INSERT INTO public.gated VALUES (1);
