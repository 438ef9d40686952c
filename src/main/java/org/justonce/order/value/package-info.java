/** The commands and value objects of orders. They depend on no entity and no service. */
package org.justonce.order.value;
