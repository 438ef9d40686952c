/**
 * The append-only journal of payments, refunds, disputes and write-offs. {@link
 * org.justonce.accounting.journal.Journal} writes it.
 */
package org.justonce.accounting.journal;
