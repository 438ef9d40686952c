-- The time of the last refund that was reported before the order was paid. The refunds up to then count in lost_minor.
ALTER TABLE customer_order ADD COLUMN due_again_until ${timestamp};

-- An uncollectable order is cancelled, and keeps its payments.
ALTER TABLE customer_order DROP CONSTRAINT customer_order_parts_counted;
ALTER TABLE customer_order ADD CONSTRAINT customer_order_parts_counted CHECK (paid_minor IS NULL OR status <> 'EXPIRED') ${not_checked_yet};
