-- refund_id: ours, as the provider reports it. provider_time: of the newest event about a dispute. due_by: for its evidence.
ALTER TABLE money_back ADD COLUMN refund_id VARCHAR(255);
ALTER TABLE money_back ADD COLUMN provider_time ${timestamp};
ALTER TABLE money_back ADD COLUMN due_by ${timestamp};
ALTER TABLE money_back ADD COLUMN reason VARCHAR(64);
CREATE INDEX money_back_state ON money_back (state, told_at, id);

-- Refunds that a provider has reported as pending. One has ended when money_back has it.
CREATE TABLE pending_refund (
  provider     VARCHAR(32)  NOT NULL,
  provider_ref VARCHAR(255) NOT NULL,
  back_ref     VARCHAR(255) NOT NULL,
  amount_minor BIGINT       NOT NULL,
  refund_id    VARCHAR(255),
  CONSTRAINT pending_refund_pk PRIMARY KEY (provider, provider_ref, back_ref)
);

-- part_of: the first refund of a request that takes money of several payments. checked_at: when it was last looked up.
ALTER TABLE refund ADD COLUMN part_of VARCHAR(36);
ALTER TABLE refund ADD COLUMN checked_at ${timestamp};
CREATE INDEX refund_of_payment ON refund (provider, provider_ref);

-- The refund of an unapplied payment has no order. Derby changes a column only outside a unique constraint.
ALTER TABLE refund DROP CONSTRAINT refund_once;
ALTER TABLE refund ALTER COLUMN order_id DROP NOT NULL;
ALTER TABLE refund ADD CONSTRAINT refund_once UNIQUE (order_id, reference);
