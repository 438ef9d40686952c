package org.justonce.platform;

/**
 * The result of {@link Database#insertAndLook}.
 *
 * @param isNew whether this call inserted the row
 * @param hasFound whether the query after it found a row
 */
public record Inserted(boolean isNew, boolean hasFound) {}
