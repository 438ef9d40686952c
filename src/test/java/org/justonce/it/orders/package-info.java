/** Tests of orders, products, and product import and export. */
package org.justonce.it.orders;
