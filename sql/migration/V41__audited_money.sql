-- The money that an entry is about, and what came of the decision.
ALTER TABLE audit_entry ADD COLUMN amount_minor BIGINT;
ALTER TABLE audit_entry ADD COLUMN currency VARCHAR(3);
ALTER TABLE audit_entry ADD COLUMN outcome VARCHAR(16);
ALTER TABLE audit_entry ADD COLUMN order_id VARCHAR(36);
ALTER TABLE audit_entry ADD COLUMN order_reference VARCHAR(255);

-- What a person has decided alone in the last 24 hours, while a daily limit is set. The row without a time is their lock.
CREATE TABLE daily_stake (
  person      VARCHAR(300) NOT NULL,
  id          VARCHAR(36)  NOT NULL,
  decided_at  ${timestamp},
  currency    VARCHAR(3),
  stake_minor BIGINT,
  CONSTRAINT daily_stake_pk PRIMARY KEY (person, id)
);

CREATE INDEX approval_of_order ON approval (order_id);
