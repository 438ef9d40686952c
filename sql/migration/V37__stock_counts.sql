-- counted: the sum of what stock counts have added. The others are of the newest: its figure, and when it was sent and applied.
ALTER TABLE product ADD COLUMN counted BIGINT DEFAULT 0 NOT NULL;
ALTER TABLE product ADD COLUMN last_count INTEGER;
ALTER TABLE product ADD COLUMN count_sent_at ${timestamp};
ALTER TABLE product ADD COLUMN counted_at ${timestamp};

-- figure: as the file has it. counted_before: that of the product when the file was read. likeness: of a new sku, to find similar ones.
ALTER TABLE product_import_row ADD COLUMN figure INTEGER;
ALTER TABLE product_import_row ADD COLUMN counted_before BIGINT;
ALTER TABLE product_import_row ADD COLUMN track_stock SMALLINT;
ALTER TABLE product_import_row ADD COLUMN likeness VARCHAR(255);
CREATE INDEX product_import_row_likeness ON product_import_row (likeness, import_id);
