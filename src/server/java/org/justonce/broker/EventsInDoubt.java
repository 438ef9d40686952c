package org.justonce.broker;

import java.time.Instant;

/**
 * The CDI event that a split brain of the brokers has ended, and the surviving broker may lack
 * events. Observers run in the transaction that ends the split.
 *
 * @param from when the oldest of these events was created
 */
public record EventsInDoubt(Instant from) {}
