-- holder: the person who has made the key, and so has seen it. planned_end: expires_at as it was chosen; a rotation makes them differ.
ALTER TABLE api_key ADD COLUMN created_by VARCHAR(64);
ALTER TABLE api_key ADD COLUMN holder VARCHAR(300);
ALTER TABLE api_key ADD COLUMN planned_end ${timestamp};

-- The API key or single sign-on account behind the actor's name.
ALTER TABLE audit_entry ADD COLUMN credential VARCHAR(512);

-- What waits for a second person. subject: the order or payment that the request was sent to. command: the request, as JSON.
CREATE TABLE approval (
  id           VARCHAR(36)   NOT NULL,
  kind         VARCHAR(32)   NOT NULL,
  subject      VARCHAR(36)   NOT NULL,
  order_id     VARCHAR(36),
  tenant       VARCHAR(64),
  amount_minor BIGINT        NOT NULL,
  currency     VARCHAR(3)    NOT NULL,
  command      ${text}       NOT NULL,
  reason       VARCHAR(1024) NOT NULL,
  requested_by VARCHAR(64)   NOT NULL,
  requester    VARCHAR(300)  NOT NULL,
  requested_at ${timestamp}  NOT NULL,
  status       VARCHAR(16)   NOT NULL,
  decided_by   VARCHAR(64),
  decided_at   ${timestamp},
  note         VARCHAR(1024),
  CONSTRAINT approval_pk PRIMARY KEY (id)
);
CREATE INDEX approval_page ON approval (status, requested_at, id);
CREATE INDEX approval_of_subject ON approval (subject);

-- Room for their encrypted form.
ALTER TABLE webhook_endpoint ALTER COLUMN headers SET DATA TYPE VARCHAR(16384);
