/** Commands and values. They know no entity and no service. */
package org.justonce.order.value;
