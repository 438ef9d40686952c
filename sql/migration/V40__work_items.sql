-- What is to be done at a provider now, or has failed and will be retried. A row is deleted when its work is done.
-- subject: the refund, the order whose pages are meant, or the provider. due_at: with an owner, the end of its claim.
CREATE TABLE work_item (
  provider      VARCHAR(32)  NOT NULL,
  kind          VARCHAR(16)  NOT NULL,
  subject       VARCHAR(36)  NOT NULL,
  due_at        ${timestamp} NOT NULL,
  owner         VARCHAR(36),
  attempts      INTEGER      NOT NULL,
  failing_since ${timestamp},
  failure       VARCHAR(1024),
  CONSTRAINT work_item_pk PRIMARY KEY (provider, kind, subject)
);
CREATE INDEX work_item_due ON work_item (provider, due_at);
