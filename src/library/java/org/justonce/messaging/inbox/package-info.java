/**
 * Where a duplicate message is dropped: {@link org.justonce.messaging.inbox.InboxStore} inserts an
 * entry for each message id, and the insert of a duplicate loses. Entry and effect commit together
 * in an {@link org.justonce.commitwatch.EffectTransaction}. Nothing here uses JMS.
 */
package org.justonce.messaging.inbox;
