-- The payment row that the report points to. Null while the payment is unknown, and in rows from 1.2.0 or earlier.
ALTER TABLE pending_refund ADD COLUMN payment_id VARCHAR(36);
