/** The index by which shops and operators find a customer's orders by their metadata. */
package org.justonce.order.search;
