/** The index by which operators find orders by a value of their metadata. */
package org.justonce.order.search;
