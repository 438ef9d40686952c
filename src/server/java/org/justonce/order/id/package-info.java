/** Derives ids deterministically, so that they are the same after a database restore. */
package org.justonce.order.id;
