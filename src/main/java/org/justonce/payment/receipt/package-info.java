/**
 * A receipt is all the money under one provider reference, with its refunds and disputes. This
 * package loads and changes receipts, and calculates what is left of them and what their orders are
 * owed.
 */
package org.justonce.payment.receipt;
