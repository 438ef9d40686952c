/** Reads the broker's dead letter queue, and sends a dead letter again. */
package org.justonce.messaging.deadletter;
