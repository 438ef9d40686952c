package org.justonce.container;

/**
 * A marker: a bean of this type exists when Justonce runs as a library in another application. The
 * library must then leave that application's code outside idempotency handling unaffected.
 */
public interface Guest {}
