package org.justonce.it.rig;

/**
 * The values of JUnit's {@code @Order} on test classes; classes without one run last. Long tests
 * start early, so that they do not run alone at the end.
 */
public final class RunOrder {

  /** For static analysis, and for tests that start a shared server or fill its class cache. */
  public static final int FIRST = 0;

  public static final int LONG_RUNNING = 1;

  private RunOrder() {}
}
