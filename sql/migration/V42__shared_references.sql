-- shared_ref: the provider's reference of a payment that came under that of another one. Its provider_ref is then made up.
ALTER TABLE payment ADD COLUMN shared_ref VARCHAR(255);

-- Two providers on one Stripe account have each recorded its payments. Refunding the copy would take the order's only money.
UPDATE payment SET status = 'DISMISSED', resolved_at = CURRENT_TIMESTAMP, resolved_by = 'upgrade',
  resolution_note = 'A copy of the payment that another provider on the same Stripe account has reported.'
WHERE status = 'UNAPPLIED' AND door = 'CALLBACK' AND provider_ref LIKE 'pi!_%' ESCAPE '!' AND EXISTS (
  SELECT 1 FROM payment other
  WHERE other.provider_ref = payment.provider_ref AND other.provider <> payment.provider AND other.door = 'CALLBACK'
    AND other.amount_minor = payment.amount_minor AND other.currency = payment.currency
    AND (other.status IN ('APPLIED', 'REFUNDED') OR other.status = 'UNAPPLIED' AND other.id < payment.id));
