package org.justonce.incontainer;

import static org.justonce.it.rig.TicketsArchive.jarOf;

import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;
import org.hamcrest.Matcher;
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.justonce.idempotency.RecordedCalls;
import org.justonce.it.rig.BuildOutput;
import org.justonce.messaging.jms.FactoryProbe;
import org.justonce.order.UngatedCommands;

/** The product's archive as it is shipped, with the tests' own classes and libraries beside it. */
final class TestedArchive {

  private TestedArchive() {}

  /** The archive; its name is the one that the server's configuration knows. */
  static WebArchive create() {
    return ShrinkWrap.create(ZipImporter.class, "justonce.war")
        .importFrom(BuildOutput.productWar().toFile())
        .as(WebArchive.class)
        .addClasses(
            Bench.class,
            Crowd.class,
            FactoryProbe.class,
            InContainer.class,
            UngatedCommands.class,
            Outcome.class,
            RecordedCalls.class)
        .addPackages(false, Filters.include(".*IT(\\$.*)?\\.class"), Bench.class.getPackage())
        .addAsLibraries(jarOf(Assertions.class), jarOf(Awaitility.class), jarOf(Matcher.class));
  }
}
