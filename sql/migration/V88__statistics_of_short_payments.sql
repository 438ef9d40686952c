-- As in V60: the new column has no statistics until a tenth of its table has changed.
${only_postgresql} DO 'BEGIN IF EXISTS (SELECT FROM payment) THEN ANALYZE payment; END IF; END';
