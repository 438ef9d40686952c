-- What a reply is correlated by, as JSON: several ids, bytes, or a string that correlation_id cannot hold.
ALTER TABLE reply ADD COLUMN correlation ${text};
-- The value of asked that it belongs to. Nodes of 1.0.0 raise asked and write only correlation_id.
ALTER TABLE reply ADD COLUMN correlation_asked INTEGER;
