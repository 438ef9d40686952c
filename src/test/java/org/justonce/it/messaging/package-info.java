/** Tests of JMS, dead letters, the outbox and outbound webhooks. */
package org.justonce.it.messaging;
