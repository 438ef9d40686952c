package org.justonce.accounting.journal;

/** What a journal entry records. The first four are also the subjects that an entry can have. */
public enum EntryKind {
  PAYMENT,
  REFUND,
  DISPUTE,
  /** Debt was given up, or a write-off was taken back. No money moves. */
  WRITE_OFF,
  /** A payment was dismissed, merged or lowered, a refund has failed, or a dispute was won. */
  REVERSAL,
  /** An amount has left or joined an order or a reference. These entries add up to zero. */
  ALLOCATION
}
