/** Maps shops' order numbers to orders. A number has at most one unpaid or paid order. */
package org.justonce.order.reference;
