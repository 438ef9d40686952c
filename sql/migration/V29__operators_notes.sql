-- How often something happened in an hour, on all nodes together.
CREATE TABLE hourly_figure (
  begins_at ${timestamp} NOT NULL,
  figure    VARCHAR(32)  NOT NULL,
  amount    BIGINT       NOT NULL,
  CONSTRAINT hourly_figure_pk PRIMARY KEY (begins_at, figure)
);

-- How often requests were refused because of their key, and the last of them.
CREATE TABLE key_refusal (
  tenant          VARCHAR(64)  NOT NULL,
  idempotency_key VARCHAR(255) NOT NULL,
  code            VARCHAR(64)  NOT NULL,
  times           BIGINT       NOT NULL,
  last_request    VARCHAR(255) NOT NULL,
  first_at        ${timestamp} NOT NULL,
  last_at         ${timestamp} NOT NULL,
  CONSTRAINT key_refusal_pk PRIMARY KEY (tenant, idempotency_key, code)
);
CREATE INDEX key_refusal_last ON key_refusal (last_at);

-- What is left of dead letters that operators have discarded, and of failures that they have acknowledged.
CREATE TABLE closed_message (
  id         VARCHAR(36)   NOT NULL,
  consumer   VARCHAR(64)   NOT NULL,
  message_id VARCHAR(255)  NOT NULL,
  action     VARCHAR(64)   NOT NULL,
  failure    VARCHAR(1024),
  body       ${text},
  actor      VARCHAR(64)   NOT NULL,
  reason     VARCHAR(1024) NOT NULL,
  closed_at  ${timestamp}  NOT NULL,
  confirmed  SMALLINT      NOT NULL,
  CONSTRAINT closed_message_pk PRIMARY KEY (id)
);
CREATE INDEX closed_message_message ON closed_message (message_id);
CREATE INDEX closed_message_closed ON closed_message (closed_at);

-- Method and path of the request that has claimed the key.
ALTER TABLE idempotency_record ADD COLUMN first_request VARCHAR(255);
