-- A line is not marked as counted if a node of 1.1.0 or an administrator inserts it.
ALTER TABLE order_line ADD COLUMN is_counted SMALLINT;

${only_postgresql} CREATE FUNCTION count_units_of_line() RETURNS trigger LANGUAGE plpgsql AS '
${only_postgresql} BEGIN
${only_postgresql}   IF (SELECT status FROM customer_order WHERE id = NEW.order_id) = ''INVENTORY_RESERVED'' THEN
${only_postgresql}     PERFORM add_reserved_units(NEW.sku, NEW.quantity);
${only_postgresql}   END IF;
${only_postgresql}   RETURN NULL;
${only_postgresql} END';

${only_postgresql} CREATE TRIGGER reserved_units_of_line AFTER INSERT ON order_line FOR EACH ROW
${only_postgresql} WHEN (NEW.is_counted IS NULL AND NEW.sku IS NOT NULL) EXECUTE FUNCTION count_units_of_line();
