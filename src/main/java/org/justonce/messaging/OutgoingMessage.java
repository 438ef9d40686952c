package org.justonce.messaging;

import java.util.Map;

/**
 * A persistent text message that is to be sent.
 *
 * @param duplicateId the same whenever it is sent again
 * @param correlationId null for none
 */
public record OutgoingMessage(
    String destination,
    boolean isTopic,
    String duplicateId,
    String correlationId,
    Map<String, ?> properties,
    String body) {}
