/**
 * Refund requests. {@code request} accepts them, and {@code booking} records their results and the
 * refunds and disputes that providers report. It may use {@code order}, {@code accounting} and
 * {@code payment}.
 */
package org.justonce.refund;
