package org.justonce.accounting.journal;

import java.math.BigInteger;
import java.time.LocalDate;

/**
 * The sum of a day's journal entries of one kind, in minor units.
 *
 * @param day null for the sum of all days before a period
 * @param provider null for write-offs
 * @param isAllocated whether the entries belong to orders
 * @param figure null, unless this is the sum of one figure's entries instead, which has no day and
 *     no kind
 */
public record JournalTotal(
    LocalDate day,
    String currency,
    String provider,
    EntryKind kind,
    boolean isAllocated,
    BigInteger amountMinor,
    StatementFigure figure) {}
