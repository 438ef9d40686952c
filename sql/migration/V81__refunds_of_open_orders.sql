-- What was refunded of an open order's payments is due again. The amount is calculated anew before each decision about the order.
UPDATE customer_order
SET lost_minor = CASE WHEN lost_minor + refunded_minor < paid_minor THEN lost_minor + refunded_minor ELSE paid_minor END
WHERE refunded_minor > 0 AND status = 'INVENTORY_RESERVED' AND paid_minor > 0;
