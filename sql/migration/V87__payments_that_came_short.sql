-- Set if an operator has applied the payment after some of it was refunded or disputed: the time of the last such report.
-- The refunds and disputes up to then have never paid the order, and count in its lost_minor.
ALTER TABLE payment ADD COLUMN due_again_until ${timestamp};
