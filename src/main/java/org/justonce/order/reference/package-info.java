/** The shop's own order numbers: one live order for each. */
package org.justonce.order.reference;
