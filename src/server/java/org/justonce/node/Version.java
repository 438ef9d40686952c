package org.justonce.node;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.metrics.Figures;
import org.justonce.platform.Log;

/** Publishes the version of this build in the log and as a metric. */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class Version {

  /** The version in pom.xml; a test checks that they are equal. */
  public static final String NUMBER = "2.0.0";

  @Inject private Figures gauges;

  @PostConstruct
  void publish() {
    Log.of(Version.class).info("Justonce " + NUMBER);
    gauges.show(
        "justonce_version",
        "Always 1; the label has the version.",
        () -> 1,
        new Tag("version", NUMBER));
  }
}
