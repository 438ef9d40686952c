-- The tables of the message layer.
CREATE TABLE inbox (
  consumer    VARCHAR(64)  NOT NULL,
  message_id  VARCHAR(255) NOT NULL,
  body_hash   VARCHAR(64)  NOT NULL,
  received_at DATETIME(6) NOT NULL,
  CONSTRAINT inbox_pk PRIMARY KEY (consumer, message_id)
) ENGINE InnoDB COLLATE utf8mb4_nopad_bin;
CREATE INDEX inbox_received ON inbox (received_at);
CREATE INDEX inbox_message ON inbox (message_id);

CREATE TABLE message_failure (
  consumer       VARCHAR(64)   NOT NULL,
  message_id     VARCHAR(255)  NOT NULL,
  delivery_count INTEGER       NOT NULL,
  reason         VARCHAR(1024) NOT NULL,
  failed_at      DATETIME(6) NOT NULL,
  body_hash      VARCHAR(64) DEFAULT '' NOT NULL,
  CONSTRAINT message_failure_pk PRIMARY KEY (consumer, message_id, body_hash)
) ENGINE InnoDB COLLATE utf8mb4_nopad_bin;
CREATE INDEX message_failure_failed ON message_failure (failed_at);
CREATE INDEX message_failure_message ON message_failure (message_id);

CREATE TABLE outbox (
  id            VARCHAR(36) NOT NULL PRIMARY KEY,
  stream        VARCHAR(64) NOT NULL,
  sequence      INTEGER     NOT NULL,
  type          VARCHAR(64) NOT NULL,
  payload       LONGTEXT    NOT NULL,
  created_at    DATETIME(6) NOT NULL,
  sent_at       DATETIME(6),
  claimed_by    VARCHAR(36),
  claimed_until DATETIME(6),
  trace_context VARCHAR(568),
  parked_at     DATETIME(6),
  CONSTRAINT outbox_stream_sequence UNIQUE (stream, sequence)
) ENGINE InnoDB COLLATE utf8mb4_nopad_bin;
CREATE INDEX outbox_sent ON outbox (sent_at, id);
CREATE INDEX outbox_parked ON outbox (parked_at, id);
