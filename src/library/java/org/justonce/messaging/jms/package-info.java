/** Connections, sessions and destinations at the broker, and sending in local JMS transactions. */
package org.justonce.messaging.jms;
