CREATE INDEX ${concurrently} pending_refund_of_part ON pending_refund (payment_id);
