-- Stands in for Pagila where the sample databases are absent. It has the table that the lifecycle test restores.
CREATE TABLE public.film (film_id integer PRIMARY KEY, title text);
CREATE TABLE public.film_actor (actor_id integer, film_id integer REFERENCES public.film, PRIMARY KEY (actor_id, film_id));
INSERT INTO public.film SELECT n, md5(n::text) FROM generate_series(1, 1000) AS n;
INSERT INTO public.film_actor SELECT actor, film FROM generate_series(1, 5) AS actor, generate_series(1, 1000) AS film;
