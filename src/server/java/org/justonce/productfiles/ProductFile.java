package org.justonce.productfiles;

import java.nio.file.Path;

/** An uploaded product file and its options. The import deletes the file after reading it. */
public record ProductFile(Path path, ImportOptions options) {}
