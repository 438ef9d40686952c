package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.transaction.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** A request that could no longer use {@code UserTransaction} could not end its protected call. */
@ExtendWith(TestBedExtension.class)
class OverlappingTransactionsIT {

  @Test
  void aRequestKeepsItsUserTransactionWhenCallsOfOneBeanOverlap(TestBed bed) {
    Answer answer = bed.onPostgres().acme().get("/api/v1/test/reentry").send();

    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    assertThat(answer.json().getInt("transaction")).isEqualTo(Status.STATUS_NO_TRANSACTION);
  }
}
