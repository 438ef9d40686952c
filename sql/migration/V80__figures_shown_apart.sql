CREATE INDEX ${concurrently} refund_of_reversal ON refund (reversal_id);
-- A statement sums these entries apart from its totals. A payment that is reported on its own day is in neither index.
${only_postgresql} CREATE INDEX ${concurrently} journal_entry_with_value_date ON journal_entry (entry_number, value_date) WHERE entry_number IS NOT NULL AND value_date IS NOT NULL;
${only_postgresql} CREATE INDEX ${concurrently} journal_entry_without_payment ON journal_entry (entry_number) WHERE entry_number IS NOT NULL AND payment_id IS NULL;
