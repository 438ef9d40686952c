package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests requests whose JSON needs far more memory as a tree than as text. */
@Tag("landing")
class DenseBodiesIT {

  private final Site site;

  DenseBodiesIT(TestBed bed) {
    this.site = bed.onPostgres();
  }

  /** The sixteen trees together would not fit into the test server's heap. */
  @Test
  void concurrentOrdersOfTinyValuesAreRejectedWithoutExhaustingTheHeap() {
    String body = "{\"currency\":\"EUR\",\"lines\":[" + "[0],".repeat(260_000) + "{}]}";

    List<CompletableFuture<Answer>> responses =
        Stream.generate(() -> UUID.randomUUID().toString())
            .limit(16)
            .map(key -> site.acme().post(Api.ORDERS, body).key(key).sendWhileBusyAsync())
            .toList();

    assertThat(responses.stream().map(response -> response.join().summary()))
        .containsOnly("422 validation-failed");
  }
}
