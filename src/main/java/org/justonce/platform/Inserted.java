package org.justonce.platform;

/**
 * What {@link Database#insertAndLook} has done and seen.
 *
 * @param isNew whether this call inserted the row
 * @param hasFound whether the query after it found a row
 */
public record Inserted(boolean isNew, boolean hasFound) {}
