-- Addresses to which a tenant's events are sent. events and secrets: separated by blanks.
-- failures: tries in a row that were not taken. Whoever changes deliveries of an endpoint locks this row first.
CREATE TABLE webhook_endpoint (
  id            VARCHAR(36)   NOT NULL,
  tenant        VARCHAR(64)   NOT NULL,
  url           VARCHAR(1024) NOT NULL,
  events        VARCHAR(1024) NOT NULL,
  secrets       VARCHAR(1024) NOT NULL,
  state         VARCHAR(16)   NOT NULL,
  created_at    ${timestamp}  NOT NULL,
  off_since     ${timestamp},
  failures      INTEGER       NOT NULL,
  failing_since ${timestamp},
  paused_until  ${timestamp},
  last_taken_at ${timestamp},
  CONSTRAINT webhook_endpoint_pk PRIMARY KEY (id)
);
CREATE INDEX webhook_endpoint_tenant ON webhook_endpoint (tenant, id);

-- Who collects which events. Orders read this table and not the one above, whose rows are often locked.
CREATE TABLE webhook_subscription (
  tenant      VARCHAR(64) NOT NULL,
  type        VARCHAR(64) NOT NULL,
  endpoint_id VARCHAR(36) NOT NULL,
  CONSTRAINT webhook_subscription_pk PRIMARY KEY (tenant, type, endpoint_id)
);

-- One event for one endpoint. No foreign key: each order would lock the endpoint.
-- sending: 1 while a node has it, until due_at. Either waiting_since or ended_at is null.
-- Each look at a line walks over what has left it since the last vacuum, however large the table is.
CREATE TABLE webhook_delivery (
  endpoint_id   VARCHAR(36)   NOT NULL,
  event_id      VARCHAR(36)   NOT NULL,
  stream        VARCHAR(64)   NOT NULL,
  sequence      INTEGER       NOT NULL,
  type          VARCHAR(64)   NOT NULL,
  payload       VARCHAR(8000) NOT NULL,
  state         VARCHAR(16)   NOT NULL,
  tries         INTEGER       NOT NULL,
  sending       SMALLINT      NOT NULL,
  due_at        ${timestamp}  NOT NULL,
  waiting_since ${timestamp},
  ended_at      ${timestamp},
  CONSTRAINT webhook_delivery_pk PRIMARY KEY (endpoint_id, event_id)
) ${vacuumed_often};
CREATE INDEX webhook_delivery_stream ON webhook_delivery (stream);
CREATE INDEX webhook_delivery_due ON webhook_delivery (endpoint_id, state, due_at);
CREATE INDEX webhook_delivery_waiting ON webhook_delivery (endpoint_id, waiting_since);
CREATE INDEX webhook_delivery_ended ON webhook_delivery (ended_at);

-- Each try. status: null when there was no answer; then answer says why.
CREATE TABLE webhook_attempt (
  endpoint_id VARCHAR(36)   NOT NULL,
  id          VARCHAR(36)   NOT NULL,
  event_id    VARCHAR(36)   NOT NULL,
  tried_at    ${timestamp}  NOT NULL,
  duration_ms INTEGER       NOT NULL,
  status      INTEGER,
  answer      VARCHAR(1024) NOT NULL,
  CONSTRAINT webhook_attempt_pk PRIMARY KEY (endpoint_id, id)
);
CREATE INDEX webhook_attempt_event ON webhook_attempt (event_id);
CREATE INDEX webhook_attempt_tried ON webhook_attempt (tried_at);

-- Events that are sent again: one, or those of a span of time. endpoint_id: null for the topic.
-- too_old: 1 when the span begins before the retention of events.
-- place: the id in the outbox up to which it is done. due_at: when a node may go on; null when it has ended.
CREATE TABLE event_resend (
  id          VARCHAR(36)  NOT NULL,
  endpoint_id VARCHAR(36),
  event_id    VARCHAR(36),
  span_from   ${timestamp},
  span_to     ${timestamp},
  too_old     SMALLINT     NOT NULL,
  place       VARCHAR(36)  NOT NULL,
  events      BIGINT       NOT NULL,
  asked_at    ${timestamp} NOT NULL,
  due_at      ${timestamp},
  ended_at    ${timestamp},
  CONSTRAINT event_resend_pk PRIMARY KEY (id)
);
CREATE INDEX event_resend_endpoint ON event_resend (endpoint_id, id);
CREATE INDEX event_resend_due ON event_resend (due_at);
CREATE INDEX event_resend_ended ON event_resend (ended_at);
