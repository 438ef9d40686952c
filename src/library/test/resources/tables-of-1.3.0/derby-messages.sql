-- The tables of the message layer.
CREATE TABLE inbox (
  consumer    VARCHAR(64)  NOT NULL,
  message_id  VARCHAR(255) NOT NULL,
  body_hash   VARCHAR(64)  NOT NULL,
  received_at TIMESTAMP NOT NULL,
  CONSTRAINT inbox_pk PRIMARY KEY (consumer, message_id)
);
CREATE INDEX inbox_received ON inbox (received_at);
CREATE INDEX inbox_message ON inbox (message_id);

CREATE TABLE message_failure (
  consumer       VARCHAR(64)   NOT NULL,
  message_id     VARCHAR(255)  NOT NULL,
  delivery_count INTEGER       NOT NULL,
  reason         VARCHAR(1024) NOT NULL,
  failed_at      TIMESTAMP NOT NULL,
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
  payload       CLOB        NOT NULL,
  created_at    TIMESTAMP NOT NULL,
  sent_at       TIMESTAMP,
  claimed_by    VARCHAR(36),
  claimed_until TIMESTAMP,
  trace_context VARCHAR(568),
  parked_at     TIMESTAMP,
  CONSTRAINT outbox_stream_sequence UNIQUE (stream, sequence)
);
CREATE INDEX outbox_sent ON outbox (sent_at, id);
CREATE INDEX outbox_parked ON outbox (parked_at, id);
