package org.justonce.provider;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.ProductSources;
import org.justonce.node.LoopbackListeners;

/** Tests that the {@code check} command knows the adapters that CDI finds at the start. */
class ProviderCheckTest {

  @Test
  void eachAdapterIsFoundByItsName() {
    List<String> adapters =
        new ClassFileImporter()
                .withImportOption(ProductSources.withoutTests())
                .importPackages("org.justonce.provider")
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
