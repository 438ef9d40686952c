package org.justonce.order.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.business.TenantScope;
import org.justonce.node.paging.TimeRange;
import org.justonce.order.OrderStatus;
import org.justonce.order.query.OrderFilter;
import org.justonce.platform.FieldError;
import org.justonce.platform.ProblemException;

class OrderListParametersTest {

  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  /** Reads a query whose values are decoded already. */
  private static OrderFilter read(String query, TimeRange created) {
    Map<String, List<String>> values = new HashMap<>();
    Map<String, String> first = new HashMap<>();
    for (String pair : query.split("&", -1)) {
      String[] nameAndValue = pair.split("=", -1);
      values.computeIfAbsent(nameAndValue[0], name -> new ArrayList<>()).add(nameAndValue[1]);
      first.putIfAbsent(nameAndValue[0], nameAndValue[1]);
    }
    OrderListParameters parameters = new OrderListParameters();
    parameters.status = first.get("status");
    parameters.reference = first.get("reference");
    parameters.overdue = first.get("overdue");
    parameters.owed = first.get("owed");
    parameters.from = first.get("from");
    parameters.to = first.get("to");
    return parameters.filter(values, TenantScope.ALL, null, created);
  }

  private static OrderFilter read(String query) {
    return read(query, TimeRange.UNBOUNDED);
  }

  @Test
  void falseIsAFilterAndAnAbsentBooleanIsNone() {
    assertThat(read("overdue=false").isOverdue()).isFalse();
    assertThat(read("overdue=false").isOwed()).isNull();
    assertThat(read("owed=false").isOwed()).isFalse();
  }

  @Test
  void everyParameterNarrowsTheSearch() {
    assertThat(
            read(
                "status=PAID&reference=W 17&overdue=true&owed=true&email= a@b.c&metadata.email=a@b.c&metadata.a.b=Ann Lee",
                new TimeRange(NOON, NOON.plusSeconds(1))))
        .isEqualTo(
            new OrderFilter(
                TenantScope.ALL,
                OrderStatus.PAID,
                "W 17",
                null,
                NOON,
                NOON.plusSeconds(1),
                true,
                true,
                Map.of("email", "a@b.c", "a.b", "Ann Lee")));
  }

  @ParameterizedTest
  @CsvSource({
    "from=2026-01-02&to=2026-01-02, 2026-01-01T23:59:59.999999Z, 2026-01-03T00:00:00Z",
    "from=2026-01-02T10:00:00+01:00&to=2026-01-02T10:00:00Z, 2026-01-02T08:59:59.999999Z, 2026-01-02T10:00:00.000001Z",
    "from=2026-01-02T10:00:00Z&to=2026-01-02T10:00:00Z, 2026-01-02T09:59:59.999999Z, 2026-01-02T10:00:00.000001Z",
    "to=9999-12-31T23:59:59.999999Z, 2026-01-01T12:00:00Z,",
    "from=2025-01-01&to=2026-01-05, 2026-01-01T12:00:00Z, 2026-01-06T00:00:00Z"
  })
  void bothEndsBelongToThePeriodWhichOnlyNarrowsAnother(
      String query, Instant exclusiveStart, Instant exclusiveEnd) {
    OrderFilter filter = read(query, new TimeRange(NOON, null));

    assertThat(filter.createdAfter()).isEqualTo(exclusiveStart);
    assertThat(filter.createdBefore()).isEqualTo(exclusiveEnd);
  }

  @ParameterizedTest
  @CsvSource({
    "status=paid, status",
    "'reference=a\tb', reference",
    "from=yesterday, from",
    "from=2026-01-02&to=2026-01-01, from",
    "from=2026-01-02T00:00:00Z&to=2026-01-01, from",
    "from=2026-01-01T10:00:00.000001Z&to=2026-01-01T10:00:00Z, from",
    "from=1767268800, from",
    "to=2026-01-01T10:00, to",
    "to=-0001-01-01T00:00:00Z, to"
  })
  void theRejectionOfAnInvalidParameterNamesIt(String query, String invalidParameter) {
    assertThatThrownBy(() -> read(query))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e -> {
              assertThat(e.problem().type().code()).isEqualTo("invalid-parameter");
              assertThat(e.problem().detail()).contains("'" + invalidParameter + "'");
            });
  }

  @ParameterizedTest
  @CsvSource({"email=ann shop@example.com, form", "email=a@b.c&metadata.email=d@b.c, duplicate"})
  void aDoubtfulCustomerIsRejectedRatherThanIgnored(String query, String code) {
    assertThatThrownBy(() -> read(query))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e -> assertThat(e.problem().errors()).map(FieldError::code).containsExactly(code));
  }
}
