/** Unusual setups that could defeat the idempotency protection, each for a separate archive. */
package org.example.stock.odd;
