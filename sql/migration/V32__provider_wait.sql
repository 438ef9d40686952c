-- provider_wait: why a provider must be heard before the order expires. held_until: how long the overdue order waits for that.
ALTER TABLE customer_order ADD COLUMN provider_wait VARCHAR(16);
ALTER TABLE customer_order ADD COLUMN held_until ${timestamp};
