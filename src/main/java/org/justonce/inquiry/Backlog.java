package org.justonce.inquiry;

import java.time.Instant;

/**
 * Things of one kind that wait for somebody.
 *
 * @param since of the oldest; null when there is none, or it is not known
 */
public record Backlog(long count, Instant since) {}
