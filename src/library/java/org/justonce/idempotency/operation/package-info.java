/**
 * Finds the operations that have {@code @Idempotent}, with their policies, timings and outcomes.
 */
package org.justonce.idempotency.operation;
