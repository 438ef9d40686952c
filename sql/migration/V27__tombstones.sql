-- The hashes of answered keys, which outlive their records where justonce.idempotency.tombstones is set.
CREATE TABLE idempotency_tombstone (
  key_hash   VARCHAR(64)  NOT NULL,
  expires_at ${timestamp} NOT NULL,
  CONSTRAINT idempotency_tombstone_pk PRIMARY KEY (key_hash)
);
CREATE INDEX idempotency_tombstone_expiry ON idempotency_tombstone (expires_at);
