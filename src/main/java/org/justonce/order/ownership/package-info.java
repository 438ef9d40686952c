/** Decides which tenant owns a payment, refund or dispute. Uses no other part of {@code order}. */
package org.justonce.order.ownership;
