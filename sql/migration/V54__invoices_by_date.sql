-- On PostgreSQL, only invoices, held orders and unapplied payments pay for these indexes.
${only_postgresql} CREATE INDEX ${concurrently} customer_order_overdue ON customer_order (overdue_at, id) WHERE overdue_at IS NOT NULL;
${only_derby} CREATE INDEX ${concurrently} customer_order_overdue ON customer_order (overdue_at, id);
${only_postgresql} CREATE INDEX ${concurrently} customer_order_invoices ON customer_order (status, created_at DESC, id DESC) WHERE due_at IS NOT NULL;
${only_postgresql} CREATE INDEX ${concurrently} customer_order_held ON customer_order (authorization_status, created_at DESC, id DESC) WHERE authorization_status IS NOT NULL;
${only_postgresql} CREATE INDEX ${concurrently} payment_of_tenant ON payment (tenant, recorded_at, id) WHERE tenant IS NOT NULL;
