/**
 * What an operator can do to put the books right: apply, split, move or merge payments, assign a
 * refund, and write off debt. None of it sends money.
 */
package org.justonce.correction;
