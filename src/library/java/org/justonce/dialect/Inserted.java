package org.justonce.dialect;

import org.justonce.platform.Database;

/**
 * The result of an insert-if-absent and a follow-up query; see {@link Database#insertAndLook}.
 *
 * @param isNew whether this call inserted the row
 * @param hasFound whether the follow-up query found a row
 */
public record Inserted(boolean isNew, boolean hasFound) {}
