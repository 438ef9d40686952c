-- The metadata values by which operators find orders, as hashes. Only orders with a searchable key have a row.
CREATE TABLE order_metadata_index (
  order_id     VARCHAR(36) NOT NULL,
  metadata_key VARCHAR(64) NOT NULL,
  value_hash   VARCHAR(32) NOT NULL,
  CONSTRAINT order_metadata_index_pk PRIMARY KEY (order_id, metadata_key)
);
CREATE INDEX order_metadata_index_value ON order_metadata_index (value_hash);

-- All orders placed up to complete_until are indexed by this key.
CREATE TABLE indexed_metadata_key (
  metadata_key   VARCHAR(64)  NOT NULL PRIMARY KEY,
  complete_until ${timestamp} NOT NULL
);
