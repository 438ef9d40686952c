ALTER TABLE product ADD COLUMN track_stock SMALLINT DEFAULT 1 NOT NULL;

-- A line has one of: sku, whose units it reserves; untracked_sku, without a foreign key, which would lock the product; name.
ALTER TABLE order_line ADD COLUMN untracked_sku VARCHAR(64);
ALTER TABLE order_line ADD COLUMN name VARCHAR(255);

-- Derby changes a column only outside a unique constraint. PostgreSQL would hold up all orders while it builds the index anew.
${only_derby} ALTER TABLE order_line DROP CONSTRAINT order_line_sku_once;
ALTER TABLE order_line ALTER COLUMN sku DROP NOT NULL;
${only_derby} ALTER TABLE order_line ADD CONSTRAINT order_line_sku_once UNIQUE (order_id, sku);
