package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.transaction.Status;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.TestBed;

/**
 * Tests that overlapping calls of one bean leave {@code UserTransaction} usable. The idempotency
 * filter needs it to commit a request that has an idempotency key.
 */
class OverlappingTransactionsIT {

  @Test
  void aRequestKeepsItsUserTransactionWhenCallsOfOneBeanOverlap(TestBed bed) {
    Answer response = bed.onPostgres().acme().get("/api/v1/test/reentry").send();

    assertThat(response.status()).as(response.text()).isEqualTo(200);
    assertThat(response.json().getInt("transaction")).isEqualTo(Status.STATUS_NO_TRANSACTION);
  }
}
