/** Removes personal data from stored provider events. */
package org.justonce.order.erasure;
