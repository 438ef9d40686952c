-- Only for justonce.idempotency.tombstones: the hashes of answered keys, which outlive their records.
CREATE TABLE idempotency_tombstone (
  key_hash   VARCHAR(64)  NOT NULL,
  expires_at TIMESTAMP WITH TIME ZONE NOT NULL,
  CONSTRAINT idempotency_tombstone_pk PRIMARY KEY (key_hash)
);
CREATE INDEX idempotency_tombstone_expiry ON idempotency_tombstone (expires_at);
