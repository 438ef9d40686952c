/**
 * Watches the commits of a host's beans: which ones a request has caused, and whether one is safe.
 * {@link org.justonce.commitwatch.EffectTransaction} commits an effect with its inbox entry or
 * stored result. A request commits in {@code idempotency.transaction}.
 */
package org.justonce.commitwatch;
