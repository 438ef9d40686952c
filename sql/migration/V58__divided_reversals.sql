-- The money check and the lists of disputes find divided refunds and disputes by order, and by time.
CREATE INDEX ${concurrently} reversal_share_of_order ON reversal_share (order_id);
${only_postgresql} CREATE INDEX ${concurrently} money_back_divided ON money_back (told_at, id) WHERE unassigned_minor IS NOT NULL;
${only_derby} CREATE INDEX ${concurrently} money_back_divided ON money_back (unassigned_minor);
-- The console suggests the orders that are owed a payment's amount. The expression is OrderBalance.OWED_SQL.
${only_postgresql} CREATE INDEX ${concurrently} customer_order_owed_amount ON customer_order ((total_minor - COALESCE(paid_minor, total_minor) + lost_minor - COALESCE(written_off_minor, CASE WHEN paid_minor < total_minor THEN total_minor - paid_minor ELSE 0 END))) WHERE lost_minor > 0 OR written_off_minor IS NOT NULL;
-- The money check finds the holds whose release was reported as a refund.
${only_postgresql} CREATE INDEX ${concurrently} payment_authorization_released ON payment_authorization (ended_at) WHERE release_ref IS NOT NULL;
