package org.justonce.provider;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.ProductSources;
import org.justonce.node.LoopbackListeners;

/** Tests that the {@code check} command knows the adapters that CDI finds at the start. */
class ProviderCheckTest {

  @Test
  void eachAdapterIsFoundByItsName() {
    List<String> adapters =
        ProductSources.classes()
            .that(resideInAPackage("org.justonce.provider.."))
            .get(ProviderProtocol.class)
            .getAllSubclasses()
            .stream()
            .map(JavaClass::getName)
            .toList();

    assertThat(ProviderCheck.protocols(new LoopbackListeners()))
        .extracting(protocol -> protocol.getClass().getName())
        .hasSizeGreaterThan(1)
        .containsExactlyInAnyOrderElementsOf(adapters);
  }
}
