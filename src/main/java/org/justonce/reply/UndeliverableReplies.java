package org.justonce.reply;

import java.time.Instant;

/** The replies that wait for one destination, which takes nothing. */
public record UndeliverableReplies(String destination, long count, Instant since, String failure) {}
