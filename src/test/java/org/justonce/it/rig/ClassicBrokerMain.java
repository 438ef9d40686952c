package org.justonce.it.rig;

import java.io.IOException;

/** Runs ActiveMQ Classic in a separate process, using the jars of its resource adapter. */
final class ClassicBrokerMain {
  private ClassicBrokerMain() {}

  /** Runs the broker until standard input ends. The only argument is the configuration's URL. */
  public static void main(String[] arguments) throws ReflectiveOperationException, IOException {
    Class.forName("org.apache.activemq.broker.BrokerFactory")
        .getMethod("createBroker", String.class, boolean.class)
        .invoke(null, "xbean:" + arguments[0], true);
    System.out.println(BrokerMain.READY);
    System.in.readAllBytes();
    System.exit(0);
  }
}
