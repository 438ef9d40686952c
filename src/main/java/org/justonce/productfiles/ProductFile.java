package org.justonce.productfiles;

import java.nio.file.Path;

/**
 * A file that somebody has sent, and what is said of it.
 *
 * @param path deleted by whoever reads it
 */
public record ProductFile(Path path, ImportOptions options) {}
