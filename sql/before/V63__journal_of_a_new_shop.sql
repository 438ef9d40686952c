-- As in V72. Under a publication of all tables, PostgreSQL would reject the UPDATE of V63.
ALTER TABLE heartbeat REPLICA IDENTITY FULL;
ALTER TABLE journal_head REPLICA IDENTITY FULL
