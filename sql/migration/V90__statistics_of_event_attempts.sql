-- As in V60: the new columns have no statistics until a tenth of their table has changed.
${only_postgresql} DO 'BEGIN IF EXISTS (SELECT FROM outbox) THEN ANALYZE outbox; END IF; END';
