/** Removes personal data from an order's metadata, and from stored provider events. */
package org.justonce.order.erasure;
