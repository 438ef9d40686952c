-- A shop without money has nothing to backfill, so its journal is ready at once.
UPDATE journal_head SET is_backfilled = 1 WHERE NOT EXISTS (SELECT 1 FROM payment) AND NOT EXISTS (SELECT 1 FROM money_back);
