/**
 * Follows a host's operation, so that it saves the same with and without a key, and turns its
 * exceptions into problems.
 */
package org.justonce.library.interception;
