package org.justonce.it.rig;

import java.io.IOException;

/** ActiveMQ Classic in a process of its own, with the libraries of its resource adapter. */
final class ClassicBrokerMain {
  private ClassicBrokerMain() {}

  /**
   * Runs until its standard input ends.
   *
   * @param arguments the URL of the configuration
   */
  public static void main(String[] arguments) throws ReflectiveOperationException, IOException {
    Class.forName("org.apache.activemq.broker.BrokerFactory")
        .getMethod("createBroker", String.class, boolean.class)
        .invoke(null, "xbean:" + arguments[0], true);
    System.out.println(BrokerMain.READY);
    System.in.readAllBytes();
    System.exit(0);
  }
}
