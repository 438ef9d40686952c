package org.justonce.messaging;

/**
 * Which events are looked for: those that meet all that is not null.
 *
 * @param stream for example the id of an order
 */
public record EventFilter(StoredEvent.State state, String stream, String type) {}
