-- On PostgreSQL, an order with one plain payment is in none of these indexes.
CREATE INDEX ${concurrently} refund_of_part ON refund (payment_id);
CREATE INDEX ${concurrently} money_back_of_part ON money_back (payment_id);
${only_postgresql} CREATE INDEX ${concurrently} payment_of_receipt ON payment (receipt_id) WHERE receipt_id IS NOT NULL;
${only_derby} CREATE INDEX ${concurrently} payment_of_receipt ON payment (receipt_id, shared_ref);
${only_postgresql} CREATE INDEX ${concurrently} payment_unlinked ON payment (shared_ref) WHERE shared_ref IS NOT NULL AND receipt_id IS NULL;
${only_postgresql} CREATE INDEX ${concurrently} money_back_unlinked ON money_back (id) WHERE NULLIF(state || COALESCE(order_id, '') || CAST(amount_minor AS CHAR(20)), linked_as) IS NOT NULL;
${only_postgresql} CREATE INDEX ${concurrently} money_back_unassigned ON money_back (told_at, id) WHERE unassigned_minor > 0;
${only_postgresql} CREATE INDEX ${concurrently} customer_order_owed ON customer_order (created_at DESC, id DESC) WHERE lost_minor > 0 OR written_off_minor IS NOT NULL;
