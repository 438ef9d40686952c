/**
 * What the layers need as a guest in another application, and only {@code justonce-layers} has: the
 * check at the start, a tenant for callers without one, and error answers for protected operations
 * alone. No part of the archive. Uses {@code platform}, {@code messaging} and {@code @Idempotent}.
 */
package org.justonce.library;
