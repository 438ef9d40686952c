-- Money that a provider holds on a customer's card. The id follows from provider and reference.
-- page_id: the provider's id of the opened payment. payment_ref: its reference of the captured money.
-- release_ref: its refund object that only stands for the uncaptured rest. due_at: null once the hold has ended.
CREATE TABLE payment_authorization (
  id              VARCHAR(36)  NOT NULL PRIMARY KEY,
  order_id        VARCHAR(36)  NOT NULL,
  provider        VARCHAR(32)  NOT NULL,
  provider_ref    VARCHAR(255) NOT NULL,
  page_id         VARCHAR(255),
  payment_ref     VARCHAR(255) NOT NULL,
  release_ref     VARCHAR(255),
  status          VARCHAR(16)  NOT NULL,
  amount_minor    BIGINT       NOT NULL,
  currency        VARCHAR(3)   NOT NULL,
  capture_before  ${timestamp},
  capture_minor   BIGINT,
  failed_captures INTEGER      NOT NULL,
  key_number      INTEGER      NOT NULL,
  reason          VARCHAR(64),
  announced       SMALLINT     NOT NULL,
  recorded_at     ${timestamp} NOT NULL,
  sent_at         ${timestamp},
  due_at          ${timestamp},
  ended_at        ${timestamp}
);
CREATE INDEX payment_authorization_order ON payment_authorization (order_id);
CREATE INDEX payment_authorization_due ON payment_authorization (due_at);

-- authorization_status, authorization_json: a copy of the authorization that the order shows.
-- overdue_at: when order.overdue is to be sent; null if it is not.
ALTER TABLE customer_order ADD COLUMN manual_capture SMALLINT DEFAULT 0 NOT NULL;
ALTER TABLE customer_order ADD COLUMN authorization_status VARCHAR(16);
ALTER TABLE customer_order ADD COLUMN authorization_json VARCHAR(2048);
ALTER TABLE customer_order ADD COLUMN due_at ${timestamp};
ALTER TABLE customer_order ADD COLUMN overdue_at ${timestamp};

-- tenant: of money that was unapplied when it came, if its provider served one tenant alone.
-- split_id: the payment that an operator has split, in that payment and in its shares.
ALTER TABLE payment ADD COLUMN tenant VARCHAR(64);
ALTER TABLE payment ADD COLUMN split_id VARCHAR(36);
