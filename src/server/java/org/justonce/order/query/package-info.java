/** Reads orders and payments. Changes and locks nothing. */
package org.justonce.order.query;
