package org.justonce.messaging;

import java.util.Optional;

/**
 * An event was appended to the outbox; after the commit it is time to send it.
 *
 * @param fresh the event, if the relay of this node has claimed it from the start
 */
record EventAppended(Optional<FreshEvents.Fresh> fresh) {}
