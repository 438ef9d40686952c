/** Stock levels, as they follow from orders. */
package org.justonce.order.stock;
