package org.justonce.it.messaging;

import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.BuildOutput;

/** Loads the ActiveMQ Classic client, whose jars are kept off the test class path. */
final class ClassicClient {
  private ClassicClient() {}

  static ConnectionFactory connectionFactory(BrokerProcess broker)
      throws IOException, ReflectiveOperationException {
    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(
            BuildOutput.downloadFolder("activemq"), "{activemq-client,hawtbuf}*.jar")) {
      for (Path jar : files) {
        jars.add(jar.toUri().toURL());
      }
    }
    return new URLClassLoader(jars.toArray(URL[]::new), ClassicClient.class.getClassLoader())
        .loadClass("org.apache.activemq.ActiveMQConnectionFactory")
        .asSubclass(ConnectionFactory.class)
        .getConstructor(String.class)
        .newInstance(broker.url());
  }
}
