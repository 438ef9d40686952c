-- Unallocated money is listed and summed from the journal's first day on. A plain payment has no row in these indexes.
${only_postgresql} CREATE INDEX ${concurrently} journal_entry_unallocated ON journal_entry (entry_number NULLS FIRST, tenant) WHERE entry_number IS NOT NULL AND order_id IS NULL;
${only_postgresql} CREATE INDEX ${concurrently} journal_total_unallocated ON journal_total (booking_day) INCLUDE (tenant, provider, currency, kind, has_order, amount_minor) WHERE has_order = 0;
-- A statement reads the totals of its own days.
CREATE INDEX ${concurrently} journal_total_of_day ON journal_total (booking_day);
