/** Ids that follow from their facts, so that they are the same after a restore. */
package org.justonce.order.id;
