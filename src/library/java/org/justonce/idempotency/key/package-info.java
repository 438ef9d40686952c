/**
 * What identifies a request: its idempotency key, the key's tenant, and the fingerprint of its
 * content.
 */
package org.justonce.idempotency.key;
