/** The refunds and disputes ("reversals") that providers report, as they are read and stored. */
package org.justonce.payment.reversal;
