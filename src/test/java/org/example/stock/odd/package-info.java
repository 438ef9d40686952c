/**
 * Unusual setups that could defeat the idempotency protection. Tests add each to a separate
 * archive.
 */
package org.example.stock.odd;
