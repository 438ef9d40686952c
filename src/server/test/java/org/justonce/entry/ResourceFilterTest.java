package org.justonce.entry;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import jakarta.ws.rs.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.LoggedLines;
import org.justonce.fixture.ProductSources;
import org.justonce.log.CallContext;
import org.justonce.order.api.OfOrder;
import org.justonce.platform.Log;

class ResourceFilterTest {

  private static final String ORDER = "01a22c69-ad6a-7364-af32-2ddd15494557";

  private final Log log = Log.of(ResourceFilterTest.class);
  @AutoClose private final LoggedLines logged = new LoggedLines(ResourceFilterTest.class);

  private String lineOfRequestFor(String id) {
    CallContext.ofWork()
        .run(
            () -> {
              ResourceFilter.addOrderIdToLogContext(id);
              log.warn("said");
            });
    return logged.messages().get(0);
  }

  @Test
  void theOrderOfThePathIsKnownBeforeItsOperationRuns() {
    assertThat(lineOfRequestFor(ORDER)).startsWith("[order=" + ORDER + " trace=");
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(strings = {"nothing", "a] [request=forged", ORDER + "\n", "\u2028" + ORDER})
  void whatCannotBeAnOrderIsNone(String id) {
    assertThat(lineOfRequestFor(id)).matches("\\[trace=[0-9a-f]{32}] said");
  }

  @Test
  void everyResourceBelowAnOrderSaysSo() {
    List<JavaClass> resources =
        ProductSources.classes().stream().filter(type -> type.isAnnotatedWith(Path.class)).toList();
    assertThat(resources)
        .filteredOn(type -> type.getAnnotationOfType(Path.class).value().contains("/orders"))
        .hasSizeGreaterThanOrEqualTo(5)
        .allMatch(type -> type.isAnnotatedWith(OfOrder.class));
    assertThat(resources)
        .filteredOn(type -> !type.getAnnotationOfType(Path.class).value().contains("/orders"))
        .noneMatch(type -> type.isAnnotatedWith(OfOrder.class));
  }
}
