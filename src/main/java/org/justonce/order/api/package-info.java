/** The REST resources and the JMS listener for orders, payments and refunds. */
package org.justonce.order.api;
