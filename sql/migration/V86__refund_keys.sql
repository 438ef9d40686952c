-- The idempotency key of a refund, which is kept as long as the refund. key_hash covers the key and its scope.
-- refund_id is the refund's first part. A new column of refund would invalidate the prepared "SELECT *" of running nodes of 1.3.0.
CREATE TABLE refund_key (
  key_hash     VARCHAR(64) NOT NULL,
  request_hash VARCHAR(64) NOT NULL,
  refund_id    VARCHAR(36) NOT NULL,
  CONSTRAINT refund_key_pk PRIMARY KEY (key_hash)
);
