/**
 * The code that integrates Justonce's idempotency and messaging into another application: set-up,
 * start checks, key scopes for callers, transaction handling, and error responses for protected
 * operations. It is only in {@code justonce-layers}, and not in the WAR.
 */
package org.justonce.library;
