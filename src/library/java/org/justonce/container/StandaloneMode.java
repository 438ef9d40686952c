package org.justonce.container;

/**
 * A marker bean: it exists if the idempotency and messaging libraries run in Justonce's own WAR.
 * They then skip their guards against code that swallows database errors or rewrites responses.
 */
public interface StandaloneMode {}
