package org.justonce.console.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.justonce.provider.ProviderEventStore;

/** Tests the console page that lists ignored and rejected provider webhooks. */
class ProviderEventsPageTest {

  @Test
  void everyReasonForListingAWebhookHasAdviceForOperators() {
    assertThat(ProviderEventsPage.ADVICE.keySet())
        .containsExactlyInAnyOrderElementsOf(
            Arrays.stream(ProviderEventStore.Reason.values())
                .map(ProviderEventStore.Reason::code)
                .toList());
  }
}
