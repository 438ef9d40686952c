-- The triggers find their tables in their own table's schema, whatever the caller's search_path is, and also after the schema
-- is renamed. They call no other function, so a node needs no right to execute one. As in V68, they change a part that nobody
-- has locked, or else add one. The SET clause restores the caller's search_path.
${only_postgresql} CREATE OR REPLACE FUNCTION count_units_of_order() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog SET enable_seqscan = off AS '
${only_postgresql} DECLARE
${only_postgresql}   path TEXT := set_config(''search_path'', quote_ident(TG_TABLE_SCHEMA) || '', pg_temp'', true);
${only_postgresql} BEGIN
${only_postgresql}   INSERT INTO reserved_units AS r (sku, part, units)
${only_postgresql}   SELECT l.sku, COALESCE((SELECT part FROM reserved_units WHERE sku = l.sku LIMIT 1 FOR UPDATE SKIP LOCKED), gen_random_uuid()),
${only_postgresql}     CASE NEW.status WHEN ''INVENTORY_RESERVED'' THEN l.quantity ELSE -l.quantity END
${only_postgresql}   FROM order_line l WHERE l.order_id = NEW.id AND l.sku IS NOT NULL
${only_postgresql}   ON CONFLICT (sku, part) DO UPDATE SET units = r.units + excluded.units;
${only_postgresql}   RETURN NULL;
${only_postgresql} END';

${only_postgresql} CREATE OR REPLACE FUNCTION count_units_of_line() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog SET enable_seqscan = off AS '
${only_postgresql} DECLARE
${only_postgresql}   path TEXT := set_config(''search_path'', quote_ident(TG_TABLE_SCHEMA) || '', pg_temp'', true);
${only_postgresql} BEGIN
${only_postgresql}   INSERT INTO reserved_units AS r (sku, part, units)
${only_postgresql}   SELECT NEW.sku, COALESCE((SELECT part FROM reserved_units WHERE sku = NEW.sku LIMIT 1 FOR UPDATE SKIP LOCKED), gen_random_uuid()), NEW.quantity
${only_postgresql}   FROM customer_order WHERE id = NEW.order_id AND status = ''INVENTORY_RESERVED''
${only_postgresql}   ON CONFLICT (sku, part) DO UPDATE SET units = r.units + excluded.units;
${only_postgresql}   RETURN NULL;
${only_postgresql} END';

-- Only the recount of 1.2.0 still calls this function.
${only_postgresql} DO 'BEGIN EXECUTE format(''ALTER FUNCTION add_reserved_units SET search_path = %I, pg_temp'', current_schema()); END';
