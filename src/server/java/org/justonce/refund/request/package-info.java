/**
 * Accepts a request to refund an order or an unapplied payment, and chooses the payments to refund.
 */
package org.justonce.refund.request;
