package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.example.stock.odd.DeafApplication;
import org.example.stock.odd.OrderServlet;
import org.example.stock.odd.PreviewResource;
import org.example.stock.odd.Stamp;
import org.example.stock.odd.UnmanagedResource;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WildFlyHome;

/**
 * Tests the idempotency and messaging library in EAR and WAR layouts of the stock-keeping example.
 * A "shelf" holds one test's item rows, and the {@code _ORDER} constants are JUnit run positions.
 */
abstract class EarContract extends StockContract {

  static final int BROKEN_LAYOUTS_ORDER = OTHER_LAYOUTS_ORDER + 1;

  private final ServerKind kind;

  EarContract(TestBed bed, ServerKind kind) throws IOException {
    super(bed, kind.name().toLowerCase(Locale.ROOT));
    this.kind = kind;
    Path ear = StockArchive.ear(StockArchive.EarLayout.USUAL, kind);
    ServerSetup setup = setup(kind.name().toLowerCase(Locale.ROOT), ear);
    if (kind == ServerKind.WILDFLY) {
      server = bed.keep(AppServer.launch(setup, WildFlyHome.withMessaging(setup)));
    } else {
      server = bed.keep(AppServer.launch(setup, kind.createHome(setup)));
      server.deploy(ear);
    }
    defaultDeployment = awaitServing("/stock", "USUAL");
  }

  final StockClient deploy(StockArchive.EarLayout layout) throws IOException {
    server.deploy(StockArchive.ear(layout, kind));
    return awaitServing("/stock", layout.name());
  }

  final StockClient deploy(WebArchive war) throws IOException {
    String name = war.getName().replace(".war", "");
    server.deploy(StockArchive.export(war));
    return awaitServing("/" + name, name);
  }

  /** Deploys an archive that must not start, and waits until the log gives the reason. */
  final void assertDoesNotStart(Path archive, String... reason) {
    int before = server.log().length();

    server.deploy(archive);

    await()
        .atMost(AppServer.START)
        .untilAsserted(() -> assertThat(server.log().substring(before)).contains(reason));
  }

  /** The brokers of these servers do not create a queue that a client names. */
  @Test
  void aDeadLetterQueueOfAnotherNameIsNotTakenForAnOutage() {
    Answer list = defaultDeployment.asOperator("GET", "/ops/dead-letters");

    assertThat(list.summary()).as(list.text()).isEqualTo("503 dead-letter-queue-missing");
    assertThat(list.text()).contains("nowhere", "justonce.messages.dead-letter-queue");
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS_ORDER)
  void requestsAndMessagesAreIdempotentInAMetadataCompleteEar() throws IOException {
    StockClient stock = deploy(StockArchive.EarLayout.METADATA_COMPLETE);

    stock.assertIdempotent("items");
    stock.assertDeduplicated();
    // This layout's listener has no transaction.
    stock.assertScansAreRedelivered();
    assertThat(new Differential(stock, "items").differences(Differential.longScripts(50)))
        .isEmpty();
    assertThat(stock.newShelf().postForm().send().text()).isEqualTo("tea");
    assertThat(server.status("/stock/problems/idempotency-unsupported")).isEqualTo(200);
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS_ORDER)
  void requestsAreIdempotentInAMetadataCompleteWarThatListsItsClasses() throws IOException {
    StockClient stock =
        deploy(StockArchive.makeMetadataComplete(StockArchive.war("complete"), kind, ""));

    stock.assertIdempotent("items");
    assertThat(stock.newShelf().postForm().send().text()).isEqualTo("tea");
    assertThat(server.status("/complete/policy/idempotency")).isEqualTo(200);
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS_ORDER)
  void aKeyDoesNotChangeResultsInAPlainWar() throws IOException {
    StockClient stock = deploy(StockArchive.war("plain"));

    assertThat(new Differential(stock, "items").differences(Differential.longScripts(50)))
        .isEmpty();
    assertThat(server.log()).doesNotContain("already registered");
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS_ORDER)
  void anEntityChangeByACdiObserverJustBeforeTheCommitIsSaved() throws IOException {
    StockClient.Shelf shelf = deploy(StockArchive.war("stamped").addClass(Stamp.class)).newShelf();

    shelf.post("items", "", "ADD_AND_ANNOUNCE CREATED").key(shelf.name()).send();

    assertThat(shelf.items()).anyMatch(item -> item.matches("item-0 \\d stamped"));
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS_ORDER)
  void twoWarsOfAnEarShareTheLibrary() throws IOException {
    deploy(StockArchive.EarLayout.TWO_WARS).assertIdempotent("items");
    awaitServing("/second", "TWO_WARS").assertIdempotent("items");
  }

  /** Disables the startup check, to test the runtime guard for setups that the check misses. */
  @Test
  @Order(OTHER_LAYOUTS_ORDER)
  void anOperationThatBypassedTheIdempotencyFilterDoesNotRun() throws IOException {
    WebArchive war = StockArchive.war("deaf", "justonce.db.start.check=false");
    StockClient stock = deploy(StockArchive.withApplication(DeafApplication.class, war));
    StockClient.Shelf shelf = stock.newShelf();

    stock.assertRejected(shelf.post("items", "/new", "").key("k"), UNSUPPORTED, "has not admitted");
    stock.assertRejected(shelf.post("items", "/new", ""), UNSUPPORTED, "has not admitted");
    assertThat(shelf.post("ejb", "/new", "").key("k").send().status()).isEqualTo(500);
    assertThat(shelf.addedItemCount()).isZero();
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS_ORDER)
  void anEjbWhoseDescriptorSuspendsTheTransactionDoesNotRunWithAKey() throws IOException {
    String descriptor =
        """
        <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
          <assembly-descriptor><container-transaction>
            <method><ejb-name>EjbResource</ejb-name><method-name>*</method-name></method>
            <trans-attribute>NotSupported</trans-attribute>
          </container-transaction></assembly-descriptor>
        </ejb-jar>""";
    StockClient.Shelf shelf =
        deploy(
                StockArchive.war("apart")
                    .addAsWebInfResource(new StringAsset(descriptor), "ejb-jar.xml"))
            .newShelf();

    shelf.post("ejb", "/new", "").key(shelf.name()).send().assertStatus(500);

    assertThat(shelf.addedItemCount()).isZero();
    await().until(() -> server.log().contains("EjbResource.add: it does not share a transaction"));
  }

  @Test
  @Order(BROKEN_LAYOUTS_ORDER)
  void operationsWithoutATransactionFailStartupAndTheLogNamesEach() throws IOException {
    assertDoesNotStart(
        StockArchive.export(StockArchive.war("preview").addClass(PreviewResource.class)),
        "PreviewResource.preview: Add @Transactional",
        "PreviewResource.saveApart: Change its transaction type");
    assertThat(server.status("/preview/api/front")).isNotEqualTo(200);
  }

  @Test
  @Tag("proof")
  @Order(BROKEN_LAYOUTS_ORDER)
  void aResourceThatIsNoCdiBeanFailsStartup() throws IOException {
    assertDoesNotStart(
        StockArchive.export(StockArchive.war("unmanaged").addClass(UnmanagedResource.class)),
        "UnmanagedResource.save: Its class is no CDI bean");
    assertThat(server.status("/unmanaged/api/front")).isNotEqualTo(200);
  }

  @Test
  @Tag("proof")
  @Order(BROKEN_LAYOUTS_ORDER)
  void theCompatibilitySettingFailsStartupEvenWithoutTheOtherChecks() throws IOException {
    WebArchive war =
        StockArchive.war(
            "compatible",
            "justonce.idempotency.compatibility=1.1.0",
            "justonce.db.start.check=false");

    assertDoesNotStart(StockArchive.export(war), "remove the setting");
    assertThat(server.status("/compatible/api/front")).isNotEqualTo(200);
  }

  @Test
  @Tag("proof")
  @Order(BROKEN_LAYOUTS_ORDER)
  void theIdempotentAnnotationOnAServletFailsStartupAndSuggestsTheGateway() throws IOException {
    assertDoesNotStart(
        StockArchive.export(StockArchive.war("servlet").addClass(OrderServlet.class)),
        "OrderServlet.doPost would protect nothing",
        "the Justonce gateway");
    assertThat(server.status("/servlet/api/front")).isNotEqualTo(200);
  }
}
