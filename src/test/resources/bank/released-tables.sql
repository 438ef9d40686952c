-- The tables of the API layer.
CREATE TABLE idempotency_record (
  tenant          VARCHAR(64)  NOT NULL,
  idempotency_key VARCHAR(255) NOT NULL,
  fingerprint     VARCHAR(80)  NOT NULL,
  state           VARCHAR(16)  NOT NULL,
  status          INTEGER,
  headers         TEXT,
  body            BYTEA,
  created_at      TIMESTAMP WITH TIME ZONE NOT NULL,
  completed_at    TIMESTAMP WITH TIME ZONE,
  expires_at      TIMESTAMP WITH TIME ZONE NOT NULL,
  owner           VARCHAR(36),
  lease_until     TIMESTAMP WITH TIME ZONE,
  first_request   VARCHAR(255),
  CONSTRAINT idempotency_record_pk PRIMARY KEY (tenant, idempotency_key)
);
ALTER TABLE idempotency_record ADD CONSTRAINT idempotency_record_state CHECK (state = 'PROCESSING' OR state = 'COMPLETED' AND status IS NOT NULL) NOT VALID;
CREATE INDEX idempotency_record_expiry ON idempotency_record (expires_at);
CREATE INDEX idempotency_record_leased ON idempotency_record (lease_until) WHERE lease_until IS NOT NULL;

CREATE TABLE fail_fast_switch (
  id         SMALLINT     NOT NULL PRIMARY KEY,
  mode       VARCHAR(16)  NOT NULL,
  reason     VARCHAR(255),
  changed_by VARCHAR(64),
  changed_at TIMESTAMP WITH TIME ZONE,
  proved_at  TIMESTAMP WITH TIME ZONE,
  CONSTRAINT fail_fast_switch_one CHECK (id = 1),
  CONSTRAINT fail_fast_switch_mode CHECK (mode IN ('CLOSED', 'AUTOMATIC'))
);
INSERT INTO fail_fast_switch (id, mode) VALUES (1, 'AUTOMATIC');
-- The tables of the message layer.
CREATE TABLE inbox (
  consumer    VARCHAR(64)  NOT NULL,
  message_id  VARCHAR(255) NOT NULL,
  body_hash   VARCHAR(64)  NOT NULL,
  received_at TIMESTAMP WITH TIME ZONE NOT NULL,
  CONSTRAINT inbox_pk PRIMARY KEY (consumer, message_id)
);
CREATE INDEX inbox_received ON inbox (received_at);
CREATE INDEX inbox_message ON inbox (message_id);

CREATE TABLE message_failure (
  consumer       VARCHAR(64)   NOT NULL,
  message_id     VARCHAR(255)  NOT NULL,
  delivery_count INTEGER       NOT NULL,
  reason         VARCHAR(1024) NOT NULL,
  failed_at      TIMESTAMP WITH TIME ZONE NOT NULL,
  body_hash      VARCHAR(64) DEFAULT '' NOT NULL,
  CONSTRAINT message_failure_pk PRIMARY KEY (consumer, message_id, body_hash)
);
CREATE INDEX message_failure_failed ON message_failure (failed_at);
CREATE INDEX message_failure_message ON message_failure (message_id);

CREATE TABLE outbox (
  id            VARCHAR(36) NOT NULL PRIMARY KEY,
  stream        VARCHAR(64) NOT NULL,
  sequence      INTEGER     NOT NULL,
  type          VARCHAR(64) NOT NULL,
  payload       TEXT        NOT NULL,
  created_at    TIMESTAMP WITH TIME ZONE NOT NULL,
  sent_at       TIMESTAMP WITH TIME ZONE,
  claimed_by    VARCHAR(36),
  claimed_until TIMESTAMP WITH TIME ZONE,
  trace_context VARCHAR(568),
  parked_at     TIMESTAMP WITH TIME ZONE,
  CONSTRAINT outbox_stream_sequence UNIQUE (stream, sequence)
);
CREATE INDEX outbox_sent ON outbox (sent_at, id);
CREATE INDEX outbox_parked ON outbox (parked_at, id) WHERE parked_at IS NOT NULL;
