-- One row for each change of money. The transaction of the change inserts it. The posting then gives it a number and
-- a day, and only from then on is it shown. A posted row never changes.
CREATE TABLE journal_entry (
  id              VARCHAR(36)  NOT NULL,
  entry_number    BIGINT,
  booking_day     DATE,
  booked_at       ${timestamp} NOT NULL,
  value_date      DATE,
  kind            VARCHAR(16)  NOT NULL,
  subject         VARCHAR(16)  NOT NULL,
  -- The id of the payment, of the refund or dispute, or of the order whose debt is written off.
  source_id       VARCHAR(36)  NOT NULL,
  amount_minor    BIGINT       NOT NULL,
  currency        VARCHAR(3)   NOT NULL,
  provider        VARCHAR(32),
  provider_ref    VARCHAR(255),
  reversal_ref    VARCHAR(255),
  payment_id      VARCHAR(36),
  tenant          VARCHAR(64),
  order_id        VARCHAR(36),
  order_reference VARCHAR(255),
  channel         VARCHAR(16),
  decided_by      VARCHAR(64),
  CONSTRAINT journal_entry_pk PRIMARY KEY (id)
);
CREATE INDEX journal_entry_of_source ON journal_entry (source_id);
${only_derby} CREATE INDEX journal_entry_posted ON journal_entry (entry_number, booked_at, id);
${only_postgresql} CREATE INDEX journal_entry_waiting ON journal_entry (booked_at, id) WHERE entry_number IS NULL;
${only_postgresql} CREATE INDEX journal_entry_posted ON journal_entry (entry_number) WHERE entry_number IS NOT NULL;
${only_postgresql} CREATE INDEX journal_entry_of_tenant ON journal_entry (tenant, entry_number) WHERE entry_number IS NOT NULL;
${only_postgresql} CREATE INDEX journal_entry_unusual ON journal_entry (entry_number) WHERE entry_number IS NOT NULL AND (kind <> 'PAYMENT' OR order_id IS NULL);

-- One row, which the posting locks. Nothing is posted until the money from before the journal has been entered.
CREATE TABLE journal_head (
  last_number   BIGINT   NOT NULL,
  is_backfilled SMALLINT NOT NULL
);
INSERT INTO journal_head (last_number, is_backfilled) VALUES (0, 0);

-- The latest day is open, and all days before it are final.
CREATE TABLE journal_day (
  booking_day  DATE         NOT NULL,
  first_number BIGINT       NOT NULL,
  opened_at    ${timestamp} NOT NULL,
  CONSTRAINT journal_day_pk PRIMARY KEY (booking_day)
);

-- The sums of the posted rows. The empty string stands for no tenant or no provider.
CREATE TABLE journal_total (
  has_order    SMALLINT    NOT NULL,
  booking_day  DATE        NOT NULL,
  tenant       VARCHAR(64) NOT NULL,
  provider     VARCHAR(32) NOT NULL,
  currency     VARCHAR(3)  NOT NULL,
  kind         VARCHAR(16) NOT NULL,
  amount_minor DECIMAL(31) NOT NULL,
  CONSTRAINT journal_total_pk PRIMARY KEY (has_order, booking_day, tenant, provider, currency, kind)
);

-- The state in which the journal last saw the row. It differs after a node of 1.1.0 has written the row.
ALTER TABLE payment ADD COLUMN journaled_as VARCHAR(64);
ALTER TABLE money_back ADD COLUMN journaled_as VARCHAR(400);
