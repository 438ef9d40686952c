/**
 * The REST API by which operators see and mend waiting messages, keys and dead letters. A host
 * mounts {@link org.justonce.operations.JustonceOperations}. The other classes build its responses,
 * and those of the server's admin API.
 */
package org.justonce.operations;
