package org.justonce.platform;

/**
 * A marker: a bean of this type exists when the libraries run in Justonce itself. Justonce neither
 * swallows database errors nor rewrites responses, so the libraries skip their guards against both.
 */
public interface StandaloneMode {}
