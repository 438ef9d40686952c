package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.node.Version;
import org.openqa.selenium.Keys;

/** Tests the daily work of support and finance in the console, on the sample business. */
@Tag("proof")
@Tag("not-per-server")
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SampleBusinessIT {

  private static final String ROWS = ".list tbody tr";
  private static final String AMOUNT = "Amount (EUR)";

  @AutoClose private final SampleServer sample;
  @AutoClose private final Browser browser;
  private final Site app;

  SampleBusinessIT(TestBed bed, @TempDir Path dataFolder) {
    sample = new SampleServer(bed, "business", dataFolder);
    app = Site.onDerby(sample.server());
    browser = sample.logIn();
  }

  @Test
  void fromASurnameSupportRefundsOneItemInFiveClicks() {
    browser.open("index.xhtml");
    browser.takeClickCount();
    browser.clickOn("#q");
    browser.pressKeys("lindqvist", Keys.ENTER);
    browser.awaitText("Order W-2036");
    browser.clickOn("button[data-sku='stoneware-mug']");
    browser.pressKeys("The handle came off");
    assertThat(browser.openConfirmation("Refund"))
        .contains("€18.00", "Lindqvist", "Back in stock: 1 × stoneware-mug");
    browser.clickOn("dialog .primary");
    browser.awaitText("Refund of €18.00 requested");
    assertThat(browser.hasElement(".messages:focus")).isTrue();

    // If the customer has several orders, the fifth click chooses one.
    assertThat(browser.takeClickCount()).isEqualTo(4);
  }

  @Test
  void aRefundsAmountFollowsTheUnitsUntilItIsChanged() {
    browser.open("search.xhtml?q=W-2041");
    String bags = "Returned units of Ethiopia";
    assertThat(browser.fieldValue(AMOUNT)).isEqualTo("122.90");
    browser.type(bags, "2");
    assertThat(browser.fieldValue(AMOUNT)).isEqualTo("29.00");
    browser.pressKeys(Keys.BACK_SPACE);
    assertThat(browser.fieldValue(AMOUNT)).isEqualTo("29.00");
    browser.type(bags, "99");
    assertThat(browser.fieldValue(AMOUNT)).isEqualTo("122.90");
    browser.type(AMOUNT, "0");
    browser.type(bags, "1");
    assertThat(browser.fieldValue(AMOUNT)).isEqualTo("0");
  }

  @Test
  void aRefundThatIsNotPossibleSaysWhy() {
    browser.open("search.xhtml?q=W-2015");
    assertThat(browser.texts(".toolbar .primary")).doesNotContain("Refund");
    browser.fieldValue(AMOUNT);
    assertThat(browser.text())
        .contains("Nothing can be refunded. €158.40 was taken back in a dispute.");
  }

  @Test
  void theOverviewAndTheOrderNameADisputesDeadline() {
    String day = LocalDate.now(ZoneOffset.UTC).plusDays(9).toString();
    browser.open("index.xhtml");
    assertThat(browser.text()).contains("The first deadline is " + day);
    browser.open("search.xhtml?q=W-2015");
    assertThat(browser.text())
        .contains("€158.40 is disputed. Send your evidence to demo by " + day);
  }

  @Test
  void theListOfOrdersLeadsWithItsRowsOnDeskAndPhone() {
    browser.open("orders.xhtml?status=PAID&from=2020-01-01");
    assertThat(browser.boxes(ROWS).get(0).y).isLessThan(240);
    browser.setSize(360, 640);
    assertThat(browser.boxes(ROWS))
        .filteredOn(row -> row.y + row.height <= 640)
        .hasSizeGreaterThanOrEqualTo(5);
    browser.setSize(1280, 800);

    browser.clickOn(ROWS + " .customer");
    browser.awaitText("Timeline");
  }

  @Test
  void tabsKeepTheFiltersAndChipsRemoveThemByKeyboard() {
    browser.open("orders.xhtml");
    browser.tabTo("Filter");
    browser.pressKeys(Keys.ENTER, Keys.TAB, "lindenhof", Keys.ENTER);
    browser.awaitText("Customer: lindenhof");
    browser.tabTo("Overdue");
    browser.pressKeys(Keys.ENTER);
    browser.awaitText("Open amount");
    assertThat(browser.texts(ROWS))
        .singleElement()
        .asString()
        .contains("INV-304", "Hotel Lindenhof");

    browser.tabTo("Remove the filter Customer: lindenhof");
    browser.pressKeys(Keys.ENTER);
    browser.awaitText("INV-302");
    assertThat(browser.url()).endsWith("orders.xhtml?status=OVERDUE");
  }

  @Test
  void aChipShowsMarkupAsTextAndAnEmptyListSaysHowRowsGetThere() {
    browser.open("orders.xhtml?reference=" + ConsolePages.encode("<b id=bold>x</b>"));
    assertThat(browser.texts(".chips a")).containsExactly("Reference: <b id=bold>x</b>");
    assertThat(browser.hasElement("#bold")).isFalse();
    assertThat(browser.text()).contains("No orders found.", "Your shop places orders");
  }

  @Test
  void theOverdueListAndItsFileSayThatMoneyHasArrived() {
    browser.open("orders.xhtml?status=OVERDUE");
    assertThat(browser.texts(ROWS))
        .filteredOn(row -> row.contains("unapplied"))
        .singleElement()
        .asString()
        .contains("INV-304", "€722.00 unapplied");

    List<String> file =
        ConsolePages.of(app, Api.OPERATOR)
            .open("orders.xhtml?status=OVERDUE&format=csv")
            .text()
            .lines()
            .toList();
    assertThat(file.get(0)).endsWith("Customer name,Unapplied payments");
    assertThat(file)
        .filteredOn(line -> line.contains("€"))
        .singleElement()
        .asString()
        .contains("INV-304")
        .endsWith("Hotel Lindenhof,€722.00");
  }

  @Test
  void aTransferProposesInvoicesWithTheirCustomersAndTheMentionedOneFirst() {
    String payment =
        app.as(Api.OPERATOR)
            .post(
                "/api/v1/admin/payments",
                """
                {"provider":"bank","providerRef":"Thanks for inv-311!","amountMinor":42500,"currency":"EUR","reason":"statement"}""")
            .send()
            .json()
            .getString("id");
    browser.open("payment.xhtml?id=" + payment);

    assertThat(browser.texts("h1")).containsExactly("Unapplied payment");
    assertThat(browser.texts(".candidates li"))
        .satisfiesExactly(
            first -> assertThat(first).contains("INV-311", "mentions it", "Nordlicht Architects"),
            second -> assertThat(second).contains("INV-314", "Le Petit Matin"),
            third -> assertThat(third).contains("INV-312", "Café Morgenrot"));
    assertThat(browser.text()).doesNotContain("an equal amount proves nothing");
    browser.open("search.xhtml?q=SEPA-58204417");
    assertThat(browser.text()).contains("an equal amount proves nothing", "coffee, with thanks");
    browser.open("search.xhtml?q=INV-312");
    assertThat(browser.text()).contains("It names no order.").doesNotContain("null");
  }

  @Test
  void aDetailPageHasOneMainActionAndAMenuForTheOthers() {
    browser.open("search.xhtml?q=INV-304");
    assertThat(browser.texts(".toolbar :is(a, button, summary)"))
        .containsExactly("Review the payment", "More");
    browser.follow("Review the payment");
    browser.awaitText("The payment names it");
    assertThat(browser.texts("main form h2, .toolbar :is(a, button, summary)"))
        .containsExactly("More", "Apply to an order");

    browser.tabTo("More");
    browser.pressKeys(Keys.ENTER);
    browser.assertAccessible();
    browser.tabTo("Split among orders");
    browser.pressKeys(Keys.ENTER);
    browser.awaitText("Add the invoices that this payment pays");
  }

  @Test
  void theOverviewSumsTheOverdueInvoicesAndAgreesWithTheStatement() {
    browser.open("index.xhtml");
    assertThat(browser.text()).containsPattern("€2,010.00\\sopen on 5 invoices");
    String netToday = browser.texts(".figures.large dd").get(0);

    browser.follow("Statement");
    browser.awaitText("Net change by value date " + netToday);
    assertThat(browser.text()).contains("as on the overview, the net change is " + netToday);
  }

  @Test
  void theStatementsChartShowsItsPeriod() {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    browser.open("statement.xhtml?from=" + today.minusDays(44) + "&to=" + today);
    assertThat(browser.boxes(".chart tbody tr")).hasSize(45);
  }

  @Test
  void aFileThatDoesNotCoverAllDaysSaysSoInItsName() {
    ConsolePages operator = ConsolePages.of(app, Api.OPERATOR);
    assertThat(
            operator
                .open("payments.xhtml?provider=bank&format=csv")
                .header("Content-Disposition")
                .orElseThrow())
        .contains("-only-since-" + LocalDate.now(ZoneOffset.UTC).minusDays(30) + ".csv");
    assertThat(
            operator.open("payments.xhtml?format=csv").header("Content-Disposition").orElseThrow())
        .doesNotContain("only-since");
  }

  @Test
  void theMenuHasEightBusinessEntriesAndTheTenantIsChosenFromAList() {
    browser.open("orders.xhtml");
    assertThat(browser.texts("#menu a")).hasSize(8);
    browser.choose("Tenant", "globex");
    browser.applyFilter();
    assertThat(browser.texts(".chips a")).containsExactly("Tenant: globex");
  }

  @Test
  void stylesAndScriptsHaveTheReleaseInTheirAddress() {
    assertThat(
            Pattern.compile("ln=console[^\"]*")
                .matcher(ConsolePages.of(app, Api.OPERATOR).open("orders.xhtml").text())
                .results())
        .isNotEmpty()
        .allSatisfy(address -> assertThat(address.group()).endsWith("release=" + Version.NUMBER));
  }
}
