/** Operations that commit a sale outside the idempotency filter's transaction and then fail. */
package org.example.tickets.failing;
