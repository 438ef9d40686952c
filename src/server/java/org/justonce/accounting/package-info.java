/**
 * What a bookkeeper reads: the journal, the daily totals, and which tenant owns which money. It may
 * use {@code payment}.
 */
package org.justonce.accounting;
