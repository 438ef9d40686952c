-- 1 if the entry writes off the part of a hold that was not captured; otherwise null.
ALTER TABLE journal_entry ADD COLUMN is_uncaptured SMALLINT;
