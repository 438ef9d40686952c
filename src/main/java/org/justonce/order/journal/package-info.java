/**
 * The journal of money. {@link org.justonce.order.journal.Journal} writes its entries in the
 * transaction of each change, {@link org.justonce.order.journal.JournalPosting} gives them their
 * sequence and day, and {@link org.justonce.order.journal.JournalQueries} reads them. No decision
 * about money reads the journal. Uses receipts, but no entity and no service.
 */
package org.justonce.order.journal;
