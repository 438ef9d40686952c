-- How reconciliation stands with each payment provider.
-- installation: marks our payments on an account that others use too. event_cursor: belongs to the provider's protocol.
-- next_run_at: the end of the owner's lease, or without an owner of the backoff. denied: what the API key may not read.
CREATE TABLE provider_account (
  provider        VARCHAR(32)  NOT NULL,
  installation    VARCHAR(36)  NOT NULL,
  event_cursor    VARCHAR(512),
  events_due_at   ${timestamp} NOT NULL,
  owner           VARCHAR(36),
  next_run_at     ${timestamp} NOT NULL,
  reconciled_at   ${timestamp},
  failing_since   ${timestamp},
  failure         VARCHAR(1024),
  denied          VARCHAR(1024),
  last_webhook_at ${timestamp},
  CONSTRAINT provider_account_pk PRIMARY KEY (provider)
);

-- checked_at: when its payment page was opened or last looked up; null once the page can bring no money, or cannot be looked up.
ALTER TABLE payment_attempt ADD COLUMN checked_at ${timestamp};
ALTER TABLE payment_attempt ADD COLUMN processing SMALLINT DEFAULT 0 NOT NULL;
CREATE INDEX payment_attempt_watched ON payment_attempt (provider, checked_at);
