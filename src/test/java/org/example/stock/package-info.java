/**
 * The entities and services of the stock example, which know nothing of idempotency keys. In an
 * EAR, they form the EJB jar.
 */
package org.example.stock;
