-- Set once the provider has said which refund, if any, is the release of a partial capture's rest.
ALTER TABLE payment_authorization ADD COLUMN release_confirmed_at ${timestamp};
