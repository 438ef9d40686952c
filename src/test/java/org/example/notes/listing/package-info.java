/** An application whose list of JAX-RS classes leaves out providers of the idempotency library. */
package org.example.notes.listing;
