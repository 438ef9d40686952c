package org.justonce.security;

/**
 * A key was disabled; after the commit it must not be taken any more.
 *
 * @param keyHash by which it is known
 */
record ApiKeyDisabled(String keyHash) {}
