package org.justonce.admin.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.application.TenantScope;
import org.justonce.application.paging.ListCursor;
import org.justonce.order.OrderStatus;
import org.justonce.order.query.OrderFilter;
import org.justonce.platform.ProblemException;

class OrderSearchTest {

  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final ListCursor CURSOR =
      new ListCursor(NOON, "018f0000-0000-7000-8000-00000000000a");

  @Test
  void absentAndEmptyParametersAreTheSame() {
    OrderFilter any = new OrderFilter(TenantScope.ALL, null, null, null, null, null, false, false);
    assertThat(
            new OrderSearch(null, null, null, null, null, null, null, 7)
                .read(TenantScope::ofFilter))
        .isEqualTo(new OrderSearch.Page(any, null, 7));
    assertThat(new OrderSearch("", "", "", "", "", "", "", 7).read(TenantScope::ofFilter))
        .isEqualTo(new OrderSearch.Page(any, null, 7));
  }

  @Test
  void everyParameterNarrowsTheSearch() {
    OrderSearch search =
        new OrderSearch(
            "acme",
            "PAID",
            "W 17",
            "tx 1",
            NOON.toString(),
            "2027-01-01T00:00:00Z",
            CURSOR.encode(),
            50);
    assertThat(search.read(TenantScope::ofFilter))
        .isEqualTo(
            new OrderSearch.Page(
                new OrderFilter(
                    TenantScope.of("acme"),
                    OrderStatus.PAID,
                    "W 17",
                    "tx 1",
                    NOON,
                    Instant.parse("2027-01-01T00:00:00Z"),
                    false,
                    false),
                CURSOR,
                50));
  }

  @ParameterizedTest
  @CsvSource({
    "'a\tb',,,,,, tenant",
    ",paid,,,,, status",
    ",,'a\tb',,,, reference",
    ",,,'a\tb',,, providerRef",
    ",,,,yesterday,, createdAfter",
    ",,,,,2026-01-01, createdBefore",
    ",,,,,-0001-01-01T00:00:00Z, createdBefore"
  })
  void theRejectionOfAnInvalidParameterNamesIt(
      String tenant,
      String status,
      String reference,
      String providerRef,
      String after,
      String before,
      String invalidParameter) {
    OrderSearch search =
        new OrderSearch(
            unescaped(tenant),
            status,
            unescaped(reference),
            unescaped(providerRef),
            after,
            before,
            null,
            50);
    assertThatThrownBy(() -> search.read(TenantScope::ofFilter))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e -> {
              assertThat(e.problem().type().code()).isEqualTo("invalid-parameter");
              assertThat(e.problem().detail()).contains("'" + invalidParameter + "'");
            });
  }

  private static String unescaped(String text) {
    return text == null ? null : text.translateEscapes();
  }
}
