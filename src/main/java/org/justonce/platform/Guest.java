package org.justonce.platform;

/**
 * A marker: a bean of this type exists when Justonce runs as a library in another application. That
 * application's code outside Justonce's idempotency handling must behave as it does without the
 * library.
 */
public interface Guest {}
