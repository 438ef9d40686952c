package org.justonce.accounting.journal;

import java.time.Instant;
import org.justonce.payment.Arrival;

/**
 * The amount that the journal must show for a position, such as a payment on an order. It is
 * negative for a refund or dispute.
 *
 * @param since when the payment, refund or dispute was reported, which dates its first entry
 * @param origin the channel and operator that its first entry names
 */
record TargetAmount(Position position, long amountMinor, Instant since, Arrival origin) {}
