-- A provider may report the release of a hold as a refund, which is deleted once the hold's end is known. After a
-- rollback, release 1.1.0 deletes it without reversing its journal entries. This reverses them. Each new id is that of
-- the reversed entry with another UUID version, and so is unique.
INSERT INTO journal_entry (id, booked_at, kind, subject, source_id, amount_minor, currency, provider, provider_ref,
  reversal_ref, payment_id, tenant, order_id, order_reference)
SELECT SUBSTR(e.id, 1, 14) || '8' || SUBSTR(e.id, 16), CURRENT_TIMESTAMP,
  CASE WHEN e.kind = 'REFUND' THEN 'REVERSAL' ELSE e.kind END, e.subject, e.source_id, -e.amount_minor, e.currency,
  e.provider, e.provider_ref, e.reversal_ref, e.payment_id, e.tenant, e.order_id, e.order_reference
FROM journal_entry e
WHERE e.subject = 'REFUND' AND e.reversal_ref IN (SELECT release_ref FROM payment_authorization)
  AND NOT EXISTS (SELECT 1 FROM money_back b WHERE b.id = e.source_id)
  AND (SELECT SUM(s.amount_minor) FROM journal_entry s WHERE s.source_id = e.source_id) <> 0;
