-- These tables have one row and no primary key. Under a publication, PostgreSQL rejects each UPDATE of such a table.
${only_postgresql} ALTER TABLE heartbeat REPLICA IDENTITY FULL;
${only_postgresql} ALTER TABLE journal_head REPLICA IDENTITY FULL;
