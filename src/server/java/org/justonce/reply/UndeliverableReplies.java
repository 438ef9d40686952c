package org.justonce.reply;

import java.time.Instant;

/** The JMS replies that cannot be sent to one destination; {@code since} dates the oldest. */
public record UndeliverableReplies(String destination, long count, Instant since, String failure) {}
