-- Adds what has not been counted. All sums are of one snapshot, so orders may change meanwhile, and a second run does no harm.
${only_postgresql} INSERT INTO reserved_units (sku, units)
${only_postgresql} SELECT sku, SUM(units) FROM (
${only_postgresql}   SELECT l.sku, l.quantity FROM customer_order o JOIN order_line l ON l.order_id = o.id
${only_postgresql}   WHERE o.status = 'INVENTORY_RESERVED' AND l.sku IS NOT NULL
${only_postgresql}   UNION ALL SELECT sku, -ordered FROM product
${only_postgresql}   UNION ALL SELECT sku, -units FROM reserved_units) AS counts (sku, units)
${only_postgresql} GROUP BY sku HAVING SUM(units) <> 0;
