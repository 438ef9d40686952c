-- The conditions are those of SourceTable. Once the journal has caught up, both indexes are empty.
${only_postgresql} CREATE INDEX ${concurrently} payment_unjournaled ON payment (id) WHERE amount_minor IS NOT NULL AND NULLIF(status || COALESCE(order_id, ''), journaled_as) IS NOT NULL;
${only_postgresql} CREATE INDEX ${concurrently} money_back_unjournaled ON money_back (id) WHERE amount_minor IS NOT NULL AND NULLIF(state || COALESCE(order_id, '') || provider || back_ref || CAST(amount_minor AS CHAR(20)), journaled_as) IS NOT NULL;
