package org.justonce.messaging;

import java.time.Instant;

/**
 * Which messages are looked for: those that meet all that is not null.
 *
 * @param consumer for example {@code payment-results}, or {@code webhook:} and a provider
 * @param after exclusive; compared with when the message was received, or has failed
 * @param before exclusive
 */
public record MessageFilter(String consumer, String messageId, Instant after, Instant before) {}
