/** Derives stock levels from orders. */
package org.justonce.order.stock;
