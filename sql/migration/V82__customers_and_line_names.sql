-- The product's name when the order was placed. Null in a line without a product, and in lines from 1.2.0 or earlier.
ALTER TABLE order_line ADD COLUMN product_name VARCHAR(255);

-- A copy of the order's created_at. Null in rows from 1.2.0 or earlier, until the indexing job has reached them.
ALTER TABLE order_metadata_index ADD COLUMN placed_at ${timestamp};

-- All orders placed up to this time have their placed_at and their words in the index. Release 1.2.0 does not move it.
ALTER TABLE indexed_metadata_key ADD COLUMN words_until ${timestamp};
