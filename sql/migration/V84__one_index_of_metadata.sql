-- The index order_metadata_index_page begins with the same column, so it serves the searches of release 1.2.0 too.
DROP INDEX order_metadata_index_value;
