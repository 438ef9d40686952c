-- One check refuses what two have refused: PostgreSQL prepares each anew for every statement that writes a record.
-- Rows that are there already fulfil it, so PostgreSQL holds no lock to read them all.
ALTER TABLE idempotency_record DROP CONSTRAINT idempotency_record_answer;
ALTER TABLE idempotency_record DROP CONSTRAINT idempotency_record_state;
ALTER TABLE idempotency_record ADD CONSTRAINT idempotency_record_state
  CHECK (state = 'PROCESSING' OR state = 'COMPLETED' AND status IS NOT NULL) ${not_checked_yet};
