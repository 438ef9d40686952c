/** Holds a response back until its transaction has committed, and restores a stored one. */
package org.justonce.idempotency.response;
