/**
 * Stores payments, loads and changes their receipts, and calculates what is left of them. A stored
 * payment changes through its {@link org.justonce.payment.receipt.LockedReceipt}. These words are
 * used throughout:
 *
 * <ul>
 *   <li>A receipt is all the money under one provider reference, in one or more payment rows. Its
 *       first row gives it its id, provider and reference.
 *   <li>A part is a row that holds money, and so is not dismissed. It pays one order, or none.
 *   <li>A reversal is a refund or dispute. Its shares say how much it takes from each part.
 *   <li>A further report has a receipt's reference, but another amount or order. It gets a row.
 * </ul>
 */
package org.justonce.payment.receipt;
