package org.justonce.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.ProductSources;

/** Tests that no new path to another system bypasses the {@link OutboundSwitch} unnoticed. */
class OutboundCallersTest {
  /** Make a new caller ask the switch, add it to StagingCopyIT, and then to this list. */
  @Test
  void onlyKnownClassesUseTheHttpClient() {
    JavaClasses main = ProductSources.classes();
    assertThat(
            Stream.of(OutboundClients.class, OutboundHttp.class)
                .flatMap(client -> main.get(client).getDirectDependenciesToSelf().stream())
                .map(dependency -> dependency.getOriginClass().getName())
                .filter(name -> !name.matches("org\\.justonce\\.(outbound|security)\\..*")))
        .containsOnly(
            "org.justonce.provider.ProviderHttp",
            "org.justonce.endpoint.EndpointClient",
            "org.justonce.gateway.ServiceClient");
  }
}
