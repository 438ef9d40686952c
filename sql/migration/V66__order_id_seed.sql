-- One row, which keeps the ids of orders with a reference apart from those of other installations. It is the time of the
-- first migration and not a random value, so that it is the same if a restored backup gets this migration again.
CREATE TABLE order_id_seed (
  seed VARCHAR(64) NOT NULL PRIMARY KEY
);
INSERT INTO order_id_seed (seed) SELECT CAST(MIN("installed_on") AS VARCHAR(64)) FROM "schema_history";
