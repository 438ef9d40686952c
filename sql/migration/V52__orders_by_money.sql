-- Operators find orders by their total, and list those with a refund or dispute.
CREATE INDEX ${concurrently} customer_order_total ON customer_order (total_minor, currency, tenant, created_at DESC);
${only_postgresql} CREATE INDEX ${concurrently} customer_order_refunded ON customer_order (created_at DESC, id DESC) WHERE refunded_minor > 0;
${only_postgresql} CREATE INDEX ${concurrently} customer_order_disputed ON customer_order (created_at DESC, id DESC) WHERE disputed_minor > 0;
-- The list of all disputes would otherwise read all refunds.
${only_postgresql} CREATE INDEX ${concurrently} money_back_disputes ON money_back (told_at, id) WHERE kind = 'DISPUTE';
