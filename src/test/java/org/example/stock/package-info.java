/** The stock example's entities and services, unaware of idempotency. They form the EJB jar. */
package org.example.stock;
