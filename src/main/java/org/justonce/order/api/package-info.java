/** The resources and the listener by which shops reach the domain layer. */
package org.justonce.order.api;
