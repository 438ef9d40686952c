package org.justonce.productfiles;

import java.nio.file.Path;

/**
 * An uploaded product file with its import options.
 *
 * @param path a temporary file, which the import deletes after reading it
 */
public record ProductFile(Path path, ImportOptions options) {}
