/** The relay, which claims the events that wait in the outbox and sends them in order. */
package org.justonce.messaging.outbox;
