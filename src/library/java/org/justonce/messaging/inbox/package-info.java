/**
 * What a delivery passes on its way to the inbox: reading its id and body, its transaction, and the
 * report of a failure.
 */
package org.justonce.messaging.inbox;
