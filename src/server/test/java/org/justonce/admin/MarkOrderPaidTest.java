package org.justonce.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.node.json.RequestDocument;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.FieldError;
import org.justonce.platform.ProblemException;
import org.justonce.text.StrictJson;

class MarkOrderPaidTest {

  private static final String FACT =
      "'provider':'demo','providerRef':'tx-1','amountMinor':1290,'currency':'EUR'";

  private static MarkOrderPaid read(String body) throws StrictJson.Malformed {
    return MarkOrderPaid.read(
        new RequestDocument(StrictJson.object(body.replace('\'', '"'))), "the-order", "alice");
  }

  @Test
  void itIsThePaymentOfTheOrderByTheWordOfTheOperator() throws Exception {
    assertThat(read("{" + FACT + ",'reason':'the bank says so'}"))
        .isEqualTo(
            new MarkOrderPaid(
                new PaymentFact("demo", "tx-1", "the-order", 1290, "EUR"),
                AmountRule.MUST_FIT,
                new Decision("alice", "the bank says so")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'reason':'r'                 | provider providerRef amountMinor currency",
        "FACT                         | reason",
        "FACT,'reason':null           | reason",
        "FACT,'reason':''             | reason",
        "FACT,'reason':' r'           | reason",
        "FACT,'reason':7              | reason",
        "FACT,'reason':'r','valueDate':'2026-02-30' | valueDate",
        "FACT,'reason':'r','valueDate':'9999-01-01' | valueDate",
        "FACT,'reason':'r','valueDate':'0026-01-01' | valueDate",
        "FACT,'reason':'r','valueDate':20260101 | valueDate",
        "FACT,'reason':'r','note':'n' | note",
        "FACT,'reason':'r','orderId':'o' | orderId"
      })
  void wrongMembersAreToldByTheirNames(String members, String wrong) {
    assertThatThrownBy(() -> read("{" + members.strip().replace("FACT", FACT) + "}"))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e ->
                assertThat(e.problem().errors())
                    .extracting(FieldError::field)
                    .containsExactly(wrong.split(" ")));
  }
}
