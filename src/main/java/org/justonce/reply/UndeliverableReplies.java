package org.justonce.reply;

import java.time.Instant;

/** A summary of the replies that cannot be delivered to one destination. */
public record UndeliverableReplies(String destination, long count, Instant since, String failure) {}
