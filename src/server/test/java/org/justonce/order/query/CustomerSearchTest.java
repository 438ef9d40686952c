package org.justonce.order.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.business.TenantScope;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.OnEachDatabase.BeforeDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.TimeRange;
import org.justonce.order.OrderView;
import org.justonce.order.TestedOrders;
import org.justonce.order.job.MetadataIndexing;
import org.justonce.order.search.MetadataBackfill;
import org.justonce.order.search.MetadataIndex;
import org.justonce.platform.Database;
import org.justonce.platform.FieldError;
import org.justonce.platform.ProblemException;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;
import org.justonce.security.TestedCaller;
import org.justonce.sql.StoredInstant;

/** Tests how shops and operators find the orders of a customer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class CustomerSearchTest {

  private static final String ANN = "'email':'ann@example.org','name':'Ann van der Lee'";

  private final MetadataIndex index = new MetadataIndex(TestedOrders.SEARCHABLE_KEYS);
  private TestedOrders shop;
  private Database database;
  private String tenant;

  @BeforeDatabase
  void createServices(TestDatabase testDatabase) {
    shop = new TestedOrders(testDatabase);
    database = shop.transactions.database;
  }

  @BeforeEach
  void chooseTenant() {
    tenant = UUID.randomUUID().toString();
  }

  private String place(String itsTenant, String metadata) {
    return shop.placeOrder(
        itsTenant,
        "{'currency':'EUR','lines':[{'name':'Tea','quantity':1,'unitPriceMinor':1}],'metadata':{%s}}"
            .formatted(metadata));
  }

  private String place(String metadata) {
    return place(tenant, metadata);
  }

  /** Follows all pages of two orders. */
  private List<String> list(OrderFilter filter) {
    List<String> ids = new ArrayList<>();
    List<OrderView> page = shop.queries.list(filter, null, 2);
    while (!page.isEmpty()) {
      assertThat(page).hasSizeLessThanOrEqualTo(2);
      page.forEach(order -> ids.add(order.id()));
      page = shop.queries.list(filter, page.get(page.size() - 1).cursor(), 2);
    }
    return ids;
  }

  private List<String> list(Map<String, String> customer) {
    return list(OrderFilters.ofCustomer(TenantScope.of(tenant), customer));
  }

  private List<String> searchAsOperator(String text) {
    OrderList.Filter filter =
        new OrderList.Filter(
            TenantScope.of(tenant), null, null, null, null, text, TimeRange.UNBOUNDED);
    Paging page = new Paging(Sort.NEWEST, null, 9);
    return TestedCaller.runAs(
            new ApiClient("ann", null, Set.of(Roles.OPS), "ann", "test"),
            () -> shop.transactions.commit(() -> new OrderList(database, index).page(filter, page)))
        .stream()
        .map(OrderList.Row::id)
        .toList();
  }

  /** Leaves the index as release 1.2.0 writes it: the e-mail address only, and no time. */
  private void indexAsAnOlderRelease(String order) {
    shop.transactions.commit(
        () ->
            database.execute(
                    "DELETE FROM order_metadata_index WHERE order_id = ? AND metadata_key <> 'email'",
                    order)
                + database.execute(
                    "UPDATE order_metadata_index SET placed_at = NULL WHERE order_id = ?", order));
  }

  private Instant createdAt(String order) {
    return shop.queries.find(TenantScope.ALL, order).orElseThrow().createdAt();
  }

  @Test
  void aShopGetsOnlyThatCustomersOrdersOfItsOwnTenantNewestFirst() {
    String first = place(ANN);
    place("'email':'bob@example.org','name':'ann@example.org'");
    String second = place("'email':'Ann@Example.org','name':'Ann Smith'");
    place("other-" + tenant, ANN);
    place("");
    String third = place(ANN);

    assertThat(list(Map.of("email", "ANN@example.org"))).containsExactly(third, second, first);
    assertThat(list(Map.of("email", "ann@example.org", "name", "ann van der lee")))
        .containsExactly(third, first);
    assertThat(list(Map.of("name", "Lee"))).as("a word is not the value").isEmpty();
  }

  @Test
  void aKeyThatIsNotSearchableIsRejected() {
    assertThatThrownBy(() -> list(Map.of("email", "ann@example.org", "phone", "1")))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e -> {
              assertThat(e.problem().status()).isEqualTo(422);
              assertThat(e.problem().errors())
                  .map(FieldError::field)
                  .containsExactly("metadata.phone");
            });
  }

  @Test
  void ordersThatAnOlderReleaseIndexedKeepTheirPlaceInPagesAndPeriods() {
    List<String> oldestFirst = Stream.generate(() -> place(ANN)).limit(6).toList();
    Stream.of(0, 1, 2, 4).map(oldestFirst::get).forEach(this::indexAsAnOlderRelease);
    Map<String, String> ann = Map.of("email", "ann@example.org");
    OrderFilter period =
        new OrderFilter(
            TenantScope.of(tenant),
            null,
            null,
            null,
            createdAt(oldestFirst.get(1)),
            createdAt(oldestFirst.get(5)),
            null,
            null,
            ann);

    assertThat(list(ann)).hasSize(6).isEqualTo(list(Map.of()));
    assertThat(list(period)).isEqualTo(list(Map.of()).subList(1, 4));
    assertThat(searchAsOperator("ann@example.org")).isEqualTo(list(Map.of()));
  }

  @Test
  void theJobCompletesWhatAnOlderReleaseIndexedAlsoBehindThatReleasesProgress() {
    String order = place(ANN);
    indexAsAnOlderRelease(order);
    shop.transactions.commit(
        () -> {
          database.execute("DELETE FROM indexed_metadata_key");
          for (String key : index.searchableKeys()) {
            database.execute(
                "INSERT INTO indexed_metadata_key (metadata_key, complete_until) VALUES (?, CURRENT_TIMESTAMP)",
                key);
          }
          return true;
        });
    assertThat(searchAsOperator("Lee")).isEmpty();

    new MetadataIndexing(
            index,
            shop.transactions.proxyOf(
                MetadataBackfill.class, new MetadataBackfill(database, index)))
        .catchUp(StoredInstant.now());

    assertThat(searchAsOperator("Lee")).containsExactly(order);
    assertThat(
            shop.queryStrings(
                "SELECT metadata_key FROM order_metadata_index WHERE order_id = ? AND placed_at IS NULL",
                order))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Ann van der Lee     | LEE             | true
          Ann van der Lee     | van der lee     | true
          Ann van der Lee     | Lee, Ann        | true
          Ann van der Lee     | annvanderlee    | true
          Ann van der Lee     | Le              | false
          Ann van der Lee     | Bo Lee          | false
          Eva Müller-Weiß     | MÜLLER          | true
          Eva Müller-Weiß     | WEISS           | true
          İpek Yılmaz         | ipek YILMAZ     | true
          Νίκος Παπαδόπουλος  | ΠΑΠΑΔΟΠΟΥΛΟΣ    | true
          José García         | garcia          | true
          Studio 54           | studio 54       | true
          Studio 54           | 54              | false
          ann.lee@example.org | lee             | false
          """)
  void anOperatorFindsANameOrCompanyByWholeWordsInAnyCase(
      String value, String text, boolean isFound) {
    String byName = place("'name':'" + value + "'");
    String byCompany = place("'company':'" + value + "'");
    String byBoth = place("'name':'" + value + "','company':'" + value + "'");
    place("'note':'" + value + "'");
    place("other-" + tenant, "'name':'" + value + "'");

    assertThat(searchAsOperator(text))
        .isEqualTo(isFound ? List.of(byBoth, byCompany, byName) : List.of());
  }

  @Test
  void theLongestValuesUnderAllKeysAreIndexed() {
    String words =
        String.join(" ", Stream.iterate(100, i -> i + 1).limit(100).map(i -> "w" + i).toList());
    String order = place("'email':'%1$s','name':'%1$s','company':'%1$s'".formatted(words));

    assertThat(searchAsOperator("W115")).containsExactly(order);
    assertThat(list(Map.of("company", words))).containsExactly(order);
  }

  @Test
  void erasureRemovesTheValuesAndTheirWordsFromTheIndex() {
    String order = place(ANN + ",'company':'Lee Ltd'");
    String entries = "SELECT value_hash FROM order_metadata_index WHERE order_id = ?";
    assertThat(shop.queryStrings(entries, order))
        .hasSize(9)
        .allMatch(h -> h.matches("[0-9a-f]{32}"));

    shop.metadataErasure.erase(order);

    assertThat(shop.queryStrings(entries, order)).isEmpty();
  }
}
