-- The first payment row of this row's receipt; null in that first row.
ALTER TABLE payment ADD COLUMN receipt_id VARCHAR(36);
-- Set if a shop or an operator reported the money: what its provider has said about it.
ALTER TABLE payment ADD COLUMN claim VARCHAR(16);
-- While claimed_order_id holds the order that the money has left: the order that its sender named, or '' for none.
ALTER TABLE payment ADD COLUMN named_order_id VARCHAR(255);

ALTER TABLE refund ADD COLUMN payment_id VARCHAR(36);
ALTER TABLE money_back ADD COLUMN payment_id VARCHAR(36);
ALTER TABLE money_back ADD COLUMN named_order_id VARCHAR(36);
-- Null if the whole amount lies on payment_id. Otherwise reversal_share has the amounts, and this is the rest.
ALTER TABLE money_back ADD COLUMN unassigned_minor BIGINT;
-- State, order and amount when the row was last linked. They differ after a node of 1.1.0 has changed the row.
ALTER TABLE money_back ADD COLUMN linked_as VARCHAR(80);

CREATE TABLE reversal_share (
  reversal_id VARCHAR(36) NOT NULL,
  payment_id VARCHAR(36) NOT NULL,
  -- The order whose balance and events include this share.
  order_id VARCHAR(36),
  amount_minor BIGINT NOT NULL,
  CONSTRAINT reversal_share_pk PRIMARY KEY (reversal_id, payment_id)
);
CREATE INDEX reversal_share_of_payment ON reversal_share (payment_id);

ALTER TABLE customer_order ADD COLUMN lost_minor BIGINT DEFAULT 0 NOT NULL;
-- Null if the write-off is what a paid order's payments lack of its total.
ALTER TABLE customer_order ADD COLUMN written_off_minor BIGINT;

-- The effects on orders that the approver is shown, as JSON.
-- A new column of approval would invalidate the prepared "SELECT *" of running nodes of 1.1.0.
CREATE TABLE approval_plan (
  approval_id VARCHAR(36) NOT NULL,
  plan ${text} NOT NULL,
  CONSTRAINT approval_plan_pk PRIMARY KEY (approval_id)
);
