-- Request headers of an endpoint, one on each line as name:value.
ALTER TABLE webhook_endpoint ADD COLUMN headers VARCHAR(8192);
