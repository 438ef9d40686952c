package org.justonce.accounting.journal;

import java.time.Instant;
import org.justonce.payment.Arrival;

/**
 * The amount that a position holds now. It is negative for a refund or dispute.
 *
 * @param since the time of the source's first entry, which may precede the journal
 * @param origin who is named in the source's first entry
 */
record Holding(Position position, long amountMinor, Instant since, Arrival origin) {}
