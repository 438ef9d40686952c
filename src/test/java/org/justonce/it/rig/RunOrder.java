package org.justonce.it.rig;

/**
 * The values of JUnit's {@code @Order} on test classes; those without one come last. What lasts
 * long starts early, so that it does not run alone in the end.
 */
public final class RunOrder {

  /** What starts a server that others use, or that leaves its classes to them; and the lint. */
  public static final int FIRST = 0;

  public static final int LONG = 1;

  private RunOrder() {}
}
