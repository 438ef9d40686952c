package org.justonce.messaging.outbox;

/**
 * An operator wants an event to be sent now; after the commit it is time to look for it.
 *
 * @param id of the event
 */
public record EventRetried(String id) {}
