package org.justonce.it.library;

import java.io.IOException;
import java.nio.file.Path;
import org.example.stock.jms.DeliveryListener;
import org.example.stock.web.StockApplication;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.PayaraMicroHome;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;

/**
 * Runs the stock example's tests on Payara Micro (Jakarta EE 11), with Jersey configured to scan
 * only the application's package.
 */
@Tag("proof")
class WarOnPayaraMicroIT extends StockContract {

  private final BrokerProcess broker;

  WarOnPayaraMicroIT(TestBed bed) throws IOException {
    super(bed, "payara_micro");
    Path source = StockArchive.SOURCE.resolve("payara-micro");
    WebArchive war =
        StockArchive.war("stock", "justonce.outbox.topic=justonce.order-events")
            .addClass(DeliveryListener.class)
            .deleteClass(StockApplication.class)
            .setWebXML(source.resolve("web.xml").toFile())
            .addAsWebInfResource(source.resolve("payara-web.xml").toFile())
            .addAsWebInfResource(source.resolve("glassfish-ejb-jar.xml").toFile());
    ServerSetup setup = setup("payara-micro", StockArchive.export(war));
    broker = bed.keep(BrokerProcess.startAsEmbedded(setup));
    setup = setup.with("justonce.broker.port", String.valueOf(broker.port()));
    server = bed.keep(AppServer.launch(setup, new PayaraMicroHome(setup)));
    defaultDeployment = awaitServing("/stock", "stock");
  }

  @AfterAll
  void stopServerAndBroker() {
    server.close();
    broker.close();
  }
}
