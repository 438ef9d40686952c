-- The paid orders :first to :last of OrderHistoryGenerator, counted back from :newest. Purged tables get what their default retention keeps.
-- Checking the foreign keys row by row would take longer than all the rest.
SET session_replication_role = replica;
SET jit = off;

INSERT INTO product (sku, name, currency, price_minor, available, opening)
SELECT 'grown-' || p, 'Product ' || p, 'EUR', 1000 + 10 * p, 100000000, 100000000 FROM generate_series(0, 19) p ON CONFLICT DO NOTHING;

-- A version 7 id is head, three digits for the kind of row, and tail.
CREATE TEMPORARY TABLE sale AS
SELECT n, at, :newest - at AS age, head, tail, head || '000' || tail AS id, 'ch_' || left(md5(n::text), 24) AS charge,
  CASE WHEN n % 11 < 7 THEN 'acme' WHEN n % 11 < 10 THEN 'globex' ELSE 'initech' END AS tenant,
  CASE WHEN n % 3 = 0 THEN 'acme-pay' ELSE 'test-pay' END AS provider,
  'grown-' || n % 19 AS sku, 1 + n % 4 AS quantity, 1000 + 10 * (n % 19) AS price,
  (1 + n % 4) * (1000 + 10 * (n % 19)) + CASE WHEN n % 7 = 0 THEN 1190 ELSE 0 END AS total,
  CASE WHEN n % 50 = 0 THEN md5('refund' || n)::uuid::text END AS refund,
  CASE WHEN n % 250 <> 1 THEN NULL WHEN :newest - at < interval '14 days' THEN 'OPEN' WHEN n % 500 = 1 THEN 'LOST' ELSE 'WON' END AS dispute
FROM (
  SELECT n, at, overlay(lpad(to_hex((date_part('epoch', at) * 1000)::bigint), 12, '0') PLACING '-' FROM 9 FOR 0) || '-7' AS head,
    '-8000-' || lpad(to_hex(n), 12, '0') AS tail
  FROM (SELECT n, :newest - interval '1 minute' - n * interval '24 hours' / :per_day AS at FROM generate_series(:first, :last) n) times
  OFFSET 0) ids;

-- Beside every twentieth paid order there is one that was never paid.
INSERT INTO customer_order (id, tenant, status, currency, total_minor, last_sequence, version, created_at, expires_at, reference, metadata,
  refunded_minor, disputed_minor)
SELECT head || kind || tail, tenant, CASE WHEN kind = '000' THEN 'PAID' WHEN n % 100 = 0 THEN 'CANCELLED' ELSE 'EXPIRED' END, 'EUR', total, 2, 2, at,
  at + interval '30 minutes', CASE WHEN kind = '000' THEN 'S-' || n END, '{"customer":"c' || n || '"}',
  CASE WHEN kind = '000' AND refund IS NOT NULL THEN 500 ELSE 0 END, CASE WHEN dispute IN ('OPEN', 'LOST') THEN total ELSE 0 END
FROM (SELECT *, unnest(CASE WHEN n % 20 = 0 THEN ARRAY['000', '00e'] ELSE ARRAY['000'] END) AS kind FROM sale) orders;
INSERT INTO order_line (order_id, line_number, sku, quantity, unit_price_minor)
SELECT id, 1, sku, quantity, price FROM sale
UNION ALL SELECT id, 2, 'grown-19', 1, 1190 FROM sale WHERE n % 7 = 0
UNION ALL SELECT head || '00e' || tail, 1, sku, 1, total FROM sale WHERE n % 20 = 0;
UPDATE product SET available = available - units
FROM (SELECT sku, sum(quantity) FROM sale GROUP BY sku UNION ALL SELECT 'grown-19', count(*) FROM sale WHERE n % 7 = 0) sold (sku, units)
WHERE sold.sku = product.sku;
INSERT INTO order_reference (tenant, reference, attempt, order_id) SELECT tenant, 'S-' || n, 1, id FROM sale;
INSERT INTO stock_movement (sku, reference, id, quantity, available, actor, occurred_at)
SELECT sku, 'delivery-' || n, head || '001' || tail, 1, 100000000, 'demo-ops', at FROM sale WHERE n % 100 = 0;

-- Beside every hundredth payment there is one that names no order. Operators take a week to send it back.
INSERT INTO payment (id, provider, provider_ref, status, order_id, claimed_order_id, amount_minor, currency, door, recorded_at)
SELECT head || '002' || tail, provider, charge, 'APPLIED', id, id, total, 'EUR', 'CALLBACK', at FROM sale;
INSERT INTO payment (id, provider, provider_ref, status, claimed_order_id, amount_minor, currency, reason, door, raw_event, recorded_at,
  resolved_at, resolved_by, resolution_note)
SELECT head || '003' || tail, provider, charge || '_stray', CASE WHEN waits THEN 'UNAPPLIED' ELSE 'REFUNDED' END, 'unknown-' || n, total, 'EUR',
  'order-not-found', 'QUEUE', '{}', at, CASE WHEN NOT waits THEN at + interval '7 days' END, CASE WHEN NOT waits THEN 'demo-ops' END,
  CASE WHEN NOT waits THEN 'sent back' END
FROM (SELECT *, age < interval '7 days' AS waits FROM sale WHERE n % 100 = 2) strays;
INSERT INTO payment (id, provider, provider_ref, status, amount_minor, currency, reason, door, recorded_at)
SELECT head || '00a' || tail, provider, charge || '_other', 'UNAPPLIED', total, 'EUR', 'other-application', 'CALLBACK', at FROM sale WHERE n % 50 = 3;
INSERT INTO payment_attempt (order_id, provider, attempt, provider_key, body, amount_minor, begun_at, provider_payment_id)
SELECT id, provider, 1, 'justonce-' || id || '-' || provider, '{}', total, at, 'cs_' || charge FROM sale WHERE n % 10 = 0;
INSERT INTO payment_request (id, order_id, provider, provider_payment_id, payment_url, opened_at)
SELECT head || '004' || tail, id, provider, 'cs_' || charge, 'https://pay.example/' || charge, at FROM sale WHERE n % 10 = 0;

INSERT INTO refund (id, order_id, reference, provider, provider_ref, amount_minor, currency, status, back_ref, key_number, asked_at, first_tried_at, ended_at)
SELECT refund, id, 'R-' || n, provider, charge, 500, 'EUR', 'DONE', 're_' || charge, 0, at, at, at FROM sale WHERE refund IS NOT NULL;
INSERT INTO money_back (id, order_id, kind, provider, back_ref, provider_ref, amount_minor, currency, state, told_at, refund_id)
SELECT head || '005' || tail, id, CASE WHEN dispute IS NULL THEN 'REFUND' ELSE 'DISPUTE' END, provider,
  CASE WHEN dispute IS NULL THEN 're_' ELSE 'dp_' END || charge, charge, CASE WHEN dispute IS NULL THEN 500 ELSE total END, 'EUR',
  coalesce(dispute, 'DONE'), at, refund
FROM sale WHERE refund IS NOT NULL OR dispute IS NOT NULL;
INSERT INTO audit_entry (id, done_at, actor, action, target, reason)
SELECT head || '006' || tail, at, 'clerk-' || n % 3, 'ORDER_REFUNDED', id, 'goodwill' FROM sale WHERE refund IS NOT NULL;
INSERT INTO approval (id, kind, subject, order_id, tenant, amount_minor, currency, command, reason, requested_by, requester, requested_at, status,
  decided_by, decided_at)
SELECT head || '007' || tail, 'REFUND', id, id, tenant, 500, 'EUR',
  '{"amountMinor":500,"reference":null,"paymentId":null,"returnLines":[],"idempotencyKey":"k"}', 'goodwill', 'clerk-0', 'key:clerk-0', at, 'APPROVED',
  'clerk-1', at
FROM sale WHERE n % 200 = 0;

INSERT INTO order_history (order_id, id, occurred_at, type, door, outcome, provider, provider_ref, amount_minor, currency)
SELECT id, head || '008' || tail, at, 'PAYMENT_ATTEMPT', 'CALLBACK', 'APPLIED', provider, charge, total, 'EUR' FROM sale WHERE age < interval '89 days';
INSERT INTO order_note (order_id, id, occurred_at, type, provider, provider_ref, amount_minor, currency)
SELECT id, head || '009' || tail, at, 'refunded', provider, 're_' || charge, 500, 'EUR' FROM sale WHERE refund IS NOT NULL AND age < interval '89 days';
INSERT INTO inbox (consumer, message_id, body_hash, received_at)
SELECT 'webhook:' || provider, 'evt_' || charge, repeat(md5(charge), 2), at FROM sale WHERE age < interval '29 days';
INSERT INTO outbox (id, stream, sequence, type, payload, created_at, sent_at)
SELECT head || '01' || sequence || tail, id, sequence, type, json_build_object('id', head || '01' || sequence || tail, 'type', type, 'timestamp', at,
  'sequence', sequence, 'data', json_build_object('orderId', id, 'totalMinor', total, 'currency', 'EUR', 'tenant', tenant))::text, at, at
FROM sale, (VALUES (1, 'order.placed'), (2, 'order.paid')) events (sequence, type) WHERE age < interval '6 days';
INSERT INTO idempotency_record (tenant, idempotency_key, fingerprint, state, status, headers, body, created_at, completed_at, expires_at, first_request)
SELECT tenant, 'place-' || n, 'v1:' || repeat(md5(charge), 2), 'COMPLETED', 201, '["Content-Type","application/json"]',
  convert_to('{"id":"' || id || '","metadata":{"customer":"c' || n || '"}}', 'UTF8'), at, at, at + interval '24 hours', 'POST /api/v1/orders'
FROM sale WHERE age < interval '23 hours';
