package org.justonce.it.rig;

import java.util.List;

/**
 * A statement as a PostgreSQL got it.
 *
 * @param sql on one line, with {@code $1} and so on for its values
 * @param values in their order, as texts; null for NULL
 * @param atOnce whether it came together with the one before
 */
public record SentStatement(String sql, List<String> values, boolean atOnce) {}
