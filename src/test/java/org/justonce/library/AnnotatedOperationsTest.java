package org.justonce.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import org.example.notes.NoteResource;
import org.example.stock.odd.OrderServlet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.idempotency.Idempotent;

/** Tests which methods {@code @Idempotent} protects, and where it fails the startup. */
class AnnotatedOperationsTest {

  interface Crud<T> {
    @POST
    void create(T entity);

    @GET
    T read();
  }

  @Idempotent
  static class GenericResource implements Crud<String> {
    @Override
    public void create(String entity) {}

    @Override
    public String read() {
      return "";
    }

    public void create(int notAnOperation) {}
  }

  @Idempotent
  static class BoundFilter implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext context) {}
  }

  static class Locator {
    @Path("below")
    @Idempotent
    public Object subResource() {
      return this;
    }
  }

  @Idempotent
  static class Service {
    public void work() {}
  }

  interface Orders {
    @POST
    void place();
  }

  static class SubResource implements Orders {
    @Override
    @Idempotent
    public void place() {}
  }

  @Test
  void annotatingAnOverrideThatInheritsItsHttpMethodStopsTheStart() {
    assertThatThrownBy(() -> AnnotatedOperations.requireNoneMisplaced(SubResource.class))
        .hasMessageContaining("SubResource.place would run unprotected");
  }

  @Test
  void aClassAnnotationCoversInheritedUnsafeHttpMethods() throws NoSuchMethodException {
    assertThat(isProtected("create", String.class)).isTrue();
    assertThat(isProtected("create", int.class)).isFalse();
    assertThat(isProtected("read")).isFalse();
  }

  private static boolean isProtected(String method, Class<?>... parameters)
      throws NoSuchMethodException {
    return AnnotatedOperations.isProtected(
        GenericResource.class, GenericResource.class.getMethod(method, parameters));
  }

  @ParameterizedTest
  @ValueSource(classes = {GenericResource.class, BoundFilter.class, NoteResource.class})
  void anAnnotationThatJakartaRestReadsIsAccepted(Class<?> type) {
    assertThatCode(() -> AnnotatedOperations.requireNoneMisplaced(type)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(classes = {Locator.class, OrderServlet.class})
  void anEndpointThatWouldRunUnprotectedStopsTheStart(Class<?> type) {
    assertThatThrownBy(() -> AnnotatedOperations.requireNoneMisplaced(type))
        .hasMessageContainingAll(type.getName(), "would protect nothing", "gateway");
  }

  @Test
  void anAnnotatedServiceDoesNotStopTheStart() {
    assertThatCode(() -> AnnotatedOperations.requireNoneMisplaced(Service.class))
        .doesNotThrowAnyException();
  }
}
