-- On PostgreSQL, a product's reserved units are product.ordered plus the sum of its rows in reserved_units. See ADR 44.
-- An order of this release adds to ordered when it takes its stock, and marks its lines as counted. Triggers count every other
-- change, whoever makes it. Each busy table has its own migration, because a wait for several may never end under traffic.
ALTER TABLE product ADD COLUMN ordered BIGINT DEFAULT 0 NOT NULL;

${only_postgresql} CREATE TABLE reserved_units (
${only_postgresql}   sku   VARCHAR(64) NOT NULL,
${only_postgresql}   part  UUID        DEFAULT gen_random_uuid() NOT NULL,
${only_postgresql}   units BIGINT      NOT NULL,
${only_postgresql}   CONSTRAINT reserved_units_pk PRIMARY KEY (sku, part)
${only_postgresql} ) WITH (fillfactor = 50);

-- It changes a part that nobody has locked, or else adds one. So a payment never waits here, and a product has only as many
-- parts as transactions have ever changed it at once.
${only_postgresql} CREATE FUNCTION add_reserved_units(product VARCHAR, added BIGINT) RETURNS void LANGUAGE plpgsql SET enable_seqscan = off AS '
${only_postgresql} BEGIN
${only_postgresql}   UPDATE reserved_units SET units = units + added
${only_postgresql}   WHERE sku = product AND part = (SELECT part FROM reserved_units WHERE sku = product LIMIT 1 FOR UPDATE SKIP LOCKED);
${only_postgresql}   IF NOT FOUND THEN
${only_postgresql}     INSERT INTO reserved_units (sku, units) VALUES (product, added);
${only_postgresql}   END IF;
${only_postgresql} END';
