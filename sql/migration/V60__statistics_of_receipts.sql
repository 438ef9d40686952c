-- New columns have no statistics until a tenth of their table has changed. Until then, PostgreSQL would start parallel workers to
-- load one receipt. A new database is left alone, because the statistics of empty tables lead to sequential scans.
${only_postgresql} DO 'BEGIN IF EXISTS (SELECT FROM payment) THEN ANALYZE payment, customer_order, money_back, refund; END IF; END';
