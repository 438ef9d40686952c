package org.justonce.inquiry;

import java.time.Instant;

/**
 * The number of items of one kind that need attention.
 *
 * @param since the time of the oldest item; null if there is none or the time is unknown
 */
public record Backlog(long count, Instant since) {}
