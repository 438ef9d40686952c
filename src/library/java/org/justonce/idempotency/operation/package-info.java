/** Finds the operations that have {@code @Idempotent}, with their settings and their timings. */
package org.justonce.idempotency.operation;
