package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.TestBed;

/** Runs the library's EAR tests on WildFly, with Hibernate. */
@Tag("proof")
class EarOnWildFlyIT extends EarContract {

  EarOnWildFlyIT(TestBed bed) throws IOException {
    super(bed, ServerKind.WILDFLY);
  }

  @Test
  void theLibraryRegistersItsServletFilterAndPolicyPage() {
    assertThat(defaultDeployment.newShelf().postForm().send().text()).isEqualTo("tea");
    assertThat(server.status("/stock/policy/idempotency")).isEqualTo(200);
  }

  @Test
  @Order(OTHER_LAYOUTS_ORDER)
  void aPropertySelectsOneOfSeveralPersistenceUnits() throws IOException {
    deploy(StockArchive.EarLayout.TWO_UNITS).assertIdempotent("items");
  }

  @Test
  @Order(BROKEN_LAYOUTS_ORDER)
  void anEarWithoutAWarFailsToStartAndTheLogAsksForOne() throws IOException {
    assertDoesNotStart(
        StockArchive.ear(StockArchive.EarLayout.LISTENERS_ONLY, ServerKind.WILDFLY),
        "an EAR needs a WAR");
  }
}
