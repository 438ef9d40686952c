-- The first preview opened payments without recording attempts. After a rollback, it also stored a payment as open again
-- whose attempt had ended. From here on, each open payment has an active attempt.
DELETE FROM payment_request WHERE EXISTS (
  SELECT 1 FROM payment_attempt a WHERE a.order_id = payment_request.order_id AND a.provider = payment_request.provider
    AND a.provider_payment_id = payment_request.provider_payment_id);

-- begun_at is not opened_at, because a provider's events are polled from its first attempt on. A running node of 1.3.0
-- may add the same attempt meanwhile.
INSERT INTO payment_attempt (order_id, provider, attempt, provider_key, body, begun_at)
SELECT r.order_id, r.provider,
  (SELECT COUNT(*) FROM payment_attempt a WHERE a.order_id = r.order_id AND a.provider = r.provider) + 1, '', '', CURRENT_TIMESTAMP
FROM payment_request r WHERE NOT EXISTS (
  SELECT 1 FROM payment_attempt a WHERE a.order_id = r.order_id AND a.provider = r.provider AND a.ended_at IS NULL)
${only_postgresql} ON CONFLICT DO NOTHING
;
