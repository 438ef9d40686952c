/**
 * The code that integrates Justonce's idempotency and messaging into another application: set-up,
 * start checks, idempotency key namespaces, transaction handling, and error responses for
 * idempotent methods. It is only in the library jar, {@code justonce-layers}, and not in the WAR.
 */
package org.justonce.library;
