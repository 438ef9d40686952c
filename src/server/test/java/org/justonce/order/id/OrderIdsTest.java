package org.justonce.order.id;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.TestedOrders;
import org.justonce.order.command.PlaceOrder;
import org.justonce.sql.Identifiers;

/** Pins the derivation of order ids, because event ids and providers' keys follow from them. */
class OrderIdsTest {

  private static final String BODY =
      """
      {'reference':'W-1017','currency':'EUR','metadata':{'a':'bc','d':'e'},
       'lines':[{'sku':'tea','quantity':2},{'name':'Advice','quantity':1,'unitPriceMinor':90}],
       'adjustments':[{'label':'Postage','amountMinor':490}]}""";

  private static final String ID = "00604b6a-2793-8f55-8dab-0b8cd5dfc800";

  private static String idOf(String seed, String tenant, String body) {
    return OrderIds.of(seed, tenant, PlaceOrder.read(new RequestDocument(TestedOrders.json(body))));
  }

  private static String idWith(String text, String replacement) {
    return idOf("seed", "acme", BODY.replace(text, replacement));
  }

  @Test
  void theIdOfARequestNeverChanges() {
    assertThat(idOf("seed", "acme", BODY)).isEqualTo(ID);
    assertThat(UUID.fromString(ID).version()).isEqualTo(8);
  }

  @Test
  void theSequenceOfLinesAndMetadataAndTheDeadlinesDoNotCount() {
    String body =
        """
        {'reference':'W-1017','currency':'EUR','metadata':{'d':'e','a':'bc'},'capture':'automatic',
         'lines':[{'name':'Advice','quantity':1,'unitPriceMinor':90},{'sku':'tea','quantity':2}],
         'adjustments':[{'label':'Postage','amountMinor':490}],'expiresAt':'2030-01-01T00:00:00Z'}""";

    assertThat(idOf("seed", "acme", body)).isEqualTo(idOf("seed", "acme", BODY));
  }

  @Test
  void everyOtherDifferenceGivesAnotherId() {
    assertThat(
            List.of(
                idOf("seed", "acme", BODY),
                idOf("other", "acme", BODY),
                idOf("seed", "globex", BODY),
                idOf("seeda", "cme", BODY),
                idWith("W-1017", "W-1018"),
                idWith("W-1017", "7"),
                idWith("EUR", "USD"),
                idWith("'a':'bc'", "'ab':'c'"),
                idWith("'e'", "'f'"),
                idWith("tea", "coffee"),
                idWith("'quantity':2", "'quantity':3"),
                idWith("'quantity':1", "'quantity':3"),
                idWith("Advice", "Repair"),
                idWith(":90", ":91"),
                idWith("Postage", "Packing"),
                idWith(":490", ":491"),
                idWith("'currency'", "'capture':'manual','currency'"),
                idWith("'currency'", "'partialPayments':true,'currency'")))
        .doesNotHaveDuplicates()
        .allMatch(Identifiers::isWellFormed);
  }

  @Test
  void consecutiveReferencesAreNeighboursAndSortBeforeIdsThatBeginWithTheirTime() {
    assertThat(idWith("W-1017", "W-1999"))
        .startsWith(ID.substring(0, 14))
        .isLessThan(Identifiers.next());
  }

  @Test
  void attemptsLeadBackToTheFirstUntilTheirNumbersRunOut() {
    assertThat(Stream.of(1, 99).map(number -> OrderIds.attempt(ID, number)))
        .doesNotContain(ID)
        .allMatch(id -> OrderIds.firstAttempt(id).equals(ID));
    assertThat(OrderIds.attempt(ID, 100)).isNotEqualTo(OrderIds.attempt(ID, 100));
  }

  @Test
  void anIdOfAnEarlierReleaseHasNoOtherAttempts() {
    String id = "00a22e55-cd0a-7052-8e46-43b9dbbc2648";

    assertThat(List.of(OrderIds.firstAttempt(id), OrderIds.lastAttempt(id))).containsOnly(id);
  }
}
