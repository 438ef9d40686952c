-- What operators see of an event that is not sent. Only hosts of the library use destination and dropped.
ALTER TABLE outbox ADD COLUMN destination VARCHAR(512);
ALTER TABLE outbox ADD COLUMN attempts INTEGER;
ALTER TABLE outbox ADD COLUMN last_error VARCHAR(1024);
ALTER TABLE outbox ADD COLUMN dropped VARCHAR(16);
