package org.justonce.it.rig;

/**
 * The values of JUnit's {@code @Order} on test classes; those without one come last. What lasts
 * long starts early, so that it does not run alone in the end.
 */
public final class RunOrder {

  /** The server that leaves its archive of classes to the others. */
  public static final int FIRST = 0;

  public static final int LONG = 1;

  private RunOrder() {}
}
