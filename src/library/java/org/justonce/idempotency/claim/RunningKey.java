package org.justonce.idempotency.claim;

import java.time.Duration;

/**
 * A key whose operation runs on this node.
 *
 * @param leased whether it is held by a lease, else by its transaction
 * @param elapsed since the request was admitted
 */
public record RunningKey(String tenant, String key, boolean leased, Duration elapsed) {}
