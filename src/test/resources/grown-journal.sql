-- Writes the posted journal of all payments, refunds and disputes anew, since the added orders are the older ones.
-- The first statement takes the lock that keeps the server from posting meanwhile.
UPDATE journal_head SET last_number = last_number;
DELETE FROM journal_entry;
DELETE FROM journal_day;
DELETE FROM journal_total;
INSERT INTO journal_entry (id, entry_number, booking_day, booked_at, kind, subject, source_id, amount_minor, currency, provider,
  provider_ref, reversal_ref, payment_id, tenant, order_id, order_reference)
SELECT m.id, row_number() OVER (ORDER BY at, m.id), at::date AS day, at, kind, kind, m.id, amount, m.currency, provider,
  provider_ref, back_ref, payment_id, o.tenant, order_id, o.reference
FROM (
  SELECT id, recorded_at AS at, 'PAYMENT' AS kind, amount_minor AS amount, currency, provider, provider_ref, NULL AS back_ref,
    id AS payment_id, order_id
  FROM payment WHERE status = 'APPLIED' OR (status <> 'DISMISSED' AND reason <> 'other-application' AND amount_minor > 0)
  UNION ALL
  SELECT id, told_at, kind, -amount_minor, currency, provider, provider_ref, back_ref, payment_id, order_id
  FROM money_back WHERE state NOT IN ('FAILED', 'WON')) m
LEFT JOIN customer_order o ON o.id = m.order_id
ORDER BY at, m.id;
INSERT INTO journal_day SELECT booking_day, min(entry_number), min(booked_at) FROM journal_entry GROUP BY 1;
INSERT INTO journal_total
SELECT (order_id IS NOT NULL)::int, booking_day, COALESCE(tenant, ''), provider, currency, kind, sum(amount_minor)
FROM journal_entry GROUP BY 1, 2, 3, 4, 5, 6 ORDER BY 2;
UPDATE journal_head SET last_number = (SELECT max(entry_number) FROM journal_entry)
