package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.example.stock.odd.DeafApplication;
import org.example.stock.odd.OrderServlet;
import org.example.stock.odd.Stamp;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WildFlyHome;

/** The same on a server that takes EARs, and takes other archives while it runs. */
abstract class EarContract extends StockContract {

  static final int BROKEN_LAYOUTS = OTHER_LAYOUTS + 1;

  private final ServerKind kind;

  EarContract(TestBed bed, ServerKind kind) throws IOException {
    super(bed, kind.name().toLowerCase(Locale.ROOT));
    this.kind = kind;
    Path ear = StockArchive.ear(StockArchive.Ear.USUAL, kind);
    ServerSetup setup = setup(kind.name().toLowerCase(Locale.ROOT), ear);
    if (kind == ServerKind.WILDFLY) {
      server = bed.keep(AppServer.launch(setup, WildFlyHome.withMessaging(setup)));
    } else {
      server = bed.keep(AppServer.launch(setup, kind.layDown(setup)));
      server.deploy(ear);
    }
    usual = awaitServing("/stock", "USUAL");
  }

  final Stock deploy(StockArchive.Ear layout) throws IOException {
    server.deploy(StockArchive.ear(layout, kind));
    return awaitServing("/stock", layout.name());
  }

  final Stock deploy(WebArchive war) throws IOException {
    String name = war.getName().replace(".war", "");
    server.deploy(StockArchive.export(war));
    return awaitServing("/" + name, name);
  }

  /** What holds for a session bean that only a complete descriptor declares. */
  abstract void assertDeclaredBeansWork(Stock stock);

  /** Deploys an archive that must not start, and waits for the reason. */
  final void assertDoesNotStart(Path archive, String... reason) {
    int before = server.log().length();

    server.deploy(archive);

    await()
        .atMost(AppServer.START)
        .untilAsserted(() -> assertThat(server.log().substring(before)).contains(reason));
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS)
  void anEarWhoseDescriptorsAreCompleteIsProtectedToo() throws IOException {
    Stock stock = deploy(StockArchive.Ear.METADATA_COMPLETE);

    stock.assertProtected("items");
    stock.assertDeduplicated();
    assertDeclaredBeansWork(stock);
    assertThat(stock.shelf().postForm().send().text()).isEqualTo("tea");
    assertThat(server.status("/stock/problems/idempotency-unsupported")).isEqualTo(200);
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS)
  void soIsAWarWhoseDescriptorIsCompleteAndWhoseApplicationListsItsClasses() throws IOException {
    Stock stock = deploy(StockArchive.complete(StockArchive.war("complete"), kind, ""));

    stock.assertProtected("items");
    assertThat(stock.shelf().postForm().send().text()).isEqualTo("tea");
    assertThat(server.status("/complete/policy/idempotency")).isEqualTo(200);
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS)
  void inAPlainWarAKeyChangesNothingEither() throws IOException {
    Stock stock = deploy(StockArchive.war("plain"));

    assertThat(new Differential(stock, "items").differences(Differential.longScripts(50)))
        .isEmpty();
    assertThat(server.log()).doesNotContain("already registered");
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS)
  void whatAnObserverChangesBeforeTheCommitIsSaved() throws IOException {
    Stock.Shelf shelf = deploy(StockArchive.war("stamped").addClass(Stamp.class)).shelf();

    shelf.post("items", "", "ADD_AND_ANNOUNCE CREATED").key(shelf.name()).send();

    assertThat(shelf.items()).anyMatch(item -> item.matches("item-0 \\d stamped"));
  }

  @Test
  @Tag("proof")
  @Order(OTHER_LAYOUTS)
  void twoWarsOfAnEarShareTheLibrary() throws IOException {
    deploy(StockArchive.Ear.TWO_WARS).assertProtected("items");
    awaitServing("/second", "TWO_WARS").assertProtected("items");
  }

  /** The check at the start would find this way to lose the filter, but it knows not all. */
  @Test
  @Order(OTHER_LAYOUTS)
  void anOperationThatTheFilterHasNotAdmittedDoesNotRun() throws IOException {
    WebArchive war = StockArchive.war("deaf", "justonce.db.start.check=false");
    Stock stock = deploy(StockArchive.servedBy(DeafApplication.class, war));
    Stock.Shelf shelf = stock.shelf();

    stock.assertRejected(shelf.post("items", "/new", "").key("k"), UNSUPPORTED, "has not admitted");
    stock.assertRejected(shelf.post("items", "/new", ""), UNSUPPORTED, "has not admitted");
    assertThat(shelf.post("ejb", "/new", "").key("k").send().status()).isEqualTo(500);
    assertThat(shelf.added()).isZero();
  }

  @Test
  @Tag("proof")
  @Order(BROKEN_LAYOUTS)
  void anAnnotationThatNothingReadsStopsTheStartAndNamesTheGateway() throws IOException {
    assertDoesNotStart(
        StockArchive.export(StockArchive.war("servlet").addClass(OrderServlet.class)),
        "OrderServlet.doPost would protect nothing",
        "the Justonce gateway");
    assertThat(server.status("/servlet/api/front")).isNotEqualTo(200);
  }
}
