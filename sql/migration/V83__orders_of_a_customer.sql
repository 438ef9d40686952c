-- A page of a customer's orders reads only its own rows, however many orders that customer has.
CREATE INDEX ${concurrently} order_metadata_index_page ON order_metadata_index (value_hash, metadata_key, placed_at DESC, order_id DESC);
