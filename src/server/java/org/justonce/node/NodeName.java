package org.justonce.node;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** What operators call this node. */
@ApplicationScoped
public class NodeName {

  private String name;

  /** For the container. */
  NodeName() {}

  @Inject
  NodeName(@ConfigProperty(name = "justonce.node-name") Optional<String> configured) {
    this.name = configured.orElseGet(NodeName::host);
  }

  private static String host() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "localhost";
    }
  }

  /** The setting {@code justonce.node-name}, else the name of the host. */
  public String text() {
    return name;
  }
}
