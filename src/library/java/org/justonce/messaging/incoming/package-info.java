/**
 * A JMS message before it reaches the inbox: reading its id and body into a {@link
 * org.justonce.messaging.incoming.ReceivedMessage}, and limiting and counting the deliveries in
 * progress.
 */
package org.justonce.messaging.incoming;
