/** The REST resources and the JMS listener for orders and their payments. */
package org.justonce.order.api;
