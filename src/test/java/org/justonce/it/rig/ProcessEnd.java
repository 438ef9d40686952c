package org.justonce.it.rig;

/** The end of processes that the tests have started themselves. */
public final class ProcessEnd {

  private ProcessEnd() {}

  /**
   * Ends the child with SIGKILL, and waits until it is gone. Of one that is gone already nothing is
   * asked by its id, which may be another process's by now.
   */
  public static void kill(Process child) {
    await(child.destroyForcibly());
  }

  /** Waits until the child has ended. */
  public static void await(Process child) {
    try {
      child.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
