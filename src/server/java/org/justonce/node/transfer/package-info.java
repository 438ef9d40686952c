/**
 * Bounds how long, and on how many threads, a node waits for callers who send or read slowly. The
 * servers read and write on the request's thread, and have no such limits of their own.
 */
package org.justonce.node.transfer;
