/** What a shop can ask of an order, as it is read from a request and validated. */
package org.justonce.order.command;
