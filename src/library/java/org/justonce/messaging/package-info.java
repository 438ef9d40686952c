/**
 * The message layer's API, and the entities behind it. It knows no business.
 *
 * <p>Start with {@link org.justonce.messaging.IdempotentReceiver}. It shows the whole way of a JMS
 * message: the inbox entry, the effect, the commit, and the retry. {@link
 * org.justonce.messaging.Inbox} commits an entry with its effect for callers without JMS, and
 * {@link org.justonce.messaging.Outbox} stores the messages to be sent. The other types are for
 * operators: they list messages, dead letters and events, and send them again.
 *
 * <ul>
 *   <li>{@code incoming} reads a JMS message.
 *   <li>{@code inbox} tells a new message from a duplicate.
 *   <li>{@code retry} waits during an outage, and reports a failed delivery.
 *   <li>{@code deadletter} reads the messages that the broker has given up.
 *   <li>{@code outbox} inserts the rows, and relays them to the broker, through {@code jms}.
 *   <li>{@code maintenance} counts and purges the rows.
 * </ul>
 */
package org.justonce.messaging;
