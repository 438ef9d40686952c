-- reading a product counts its reserved units
CREATE INDEX order_line_product ON order_line (sku);
