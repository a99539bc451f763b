-- Stands in for Pagila where the sample databases are absent. It has the objects that the tests name.
CREATE TABLE public.film (film_id integer PRIMARY KEY, title text);
CREATE TABLE public.film_actor (actor_id integer, film_id integer REFERENCES public.film, PRIMARY KEY (actor_id, film_id));
INSERT INTO public.film SELECT n, md5(n::text) FROM generate_series(1, 1000) AS n;
INSERT INTO public.film_actor SELECT actor, film FROM generate_series(1, 5) AS actor, generate_series(1, 1000) AS film;
CREATE TABLE public.payment (payment_id serial, film_id integer, amount numeric(5, 2)) PARTITION BY RANGE (film_id);
CREATE TABLE public.payment_low PARTITION OF public.payment FOR VALUES FROM (1) TO (500);
CREATE TABLE public.payment_high PARTITION OF public.payment DEFAULT;
INSERT INTO public.payment (film_id, amount) SELECT n % 1000 + 1, n % 700 / 100.0 FROM generate_series(1, 8000) AS n;
CREATE MATERIALIZED VIEW public.rental_by_category AS
  SELECT film_id % 16 AS category, sum(amount) FROM public.payment GROUP BY 1 WITH NO DATA;
