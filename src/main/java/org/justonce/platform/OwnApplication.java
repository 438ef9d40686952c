package org.justonce.platform;

/**
 * A bean of this type says that the layers run in Justonce itself. Its code neither swallows a
 * database error nor rewrites a response, so the layers skip the work that guards against both.
 */
public interface OwnApplication {}
