package org.justonce.platform;

/**
 * A bean of this type says that the layers run in an application of somebody else, whose
 * unprotected code must behave as it does without them.
 */
public interface Guest {}
