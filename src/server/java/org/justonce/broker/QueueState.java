package org.justonce.broker;

import java.time.Instant;
import org.justonce.messaging.ConsumedQueue;

/**
 * The state of this node's consumers of one queue.
 *
 * @param consumers the number of open consumers; null if the JMS provider does not reveal it
 * @param fault why the queue is not consumed, and what to do; null without a lasting problem
 * @param since when the queue lost its consumers or stalled; otherwise null
 */
public record QueueState(ConsumedQueue queue, Integer consumers, String fault, Instant since) {}
