/**
 * The message layer. In: the receiver and the inbox, which make a delivery take effect once, and
 * the failures of deliveries and the dead letters. Out: the outbox of events, and the relay that
 * sends them. For operators: what was taken, what has failed, and which events wait, are kept back
 * or go on. Knows no business; uses {@code platform} only.
 */
package org.justonce.messaging;
