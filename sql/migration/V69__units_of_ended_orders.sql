-- The units of an order stop being reserved when it is paid, is cancelled or expires.
${only_postgresql} CREATE FUNCTION count_units_of_order() RETURNS trigger LANGUAGE plpgsql AS '
${only_postgresql} BEGIN
${only_postgresql}   PERFORM add_reserved_units(sku, CASE NEW.status WHEN ''INVENTORY_RESERVED'' THEN quantity ELSE -quantity END)
${only_postgresql}   FROM order_line WHERE order_id = NEW.id AND sku IS NOT NULL;
${only_postgresql}   RETURN NULL;
${only_postgresql} END';

${only_postgresql} CREATE TRIGGER reserved_units_of_order AFTER UPDATE OF status ON customer_order FOR EACH ROW
${only_postgresql} WHEN ((OLD.status = 'INVENTORY_RESERVED') <> (NEW.status = 'INVENTORY_RESERVED')) EXECUTE FUNCTION count_units_of_order();
