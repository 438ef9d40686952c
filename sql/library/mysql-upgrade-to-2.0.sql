-- Upgrades the tables of the message layer from 1.3.0, which can go on running meanwhile.
ALTER TABLE outbox ADD COLUMN destination VARCHAR(512);
ALTER TABLE outbox ADD COLUMN attempts INTEGER;
ALTER TABLE outbox ADD COLUMN last_error VARCHAR(1024);
ALTER TABLE outbox ADD COLUMN dropped VARCHAR(16);
UPDATE outbox SET destination = SUBSTR(payload, 17, LOCATE('"', payload, 17) - 17)
WHERE sent_at IS NULL AND payload LIKE '{"destination":"%';
