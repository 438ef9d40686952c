package org.justonce.idempotency;

import static net.bytebuddy.matcher.ElementMatchers.isAbstract;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.RuntimeDelegate;
import java.lang.invoke.MethodHandles;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.loading.ClassLoadingStrategy;
import net.bytebuddy.implementation.ExceptionMethod;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets the code under test build a {@link Response}. That needs a JAX-RS implementation, which only
 * the server has.
 */
final class FakeJaxRsRuntime implements BeforeAllCallback, AfterAllCallback {

  /** Subclasses in which each method that the fakes below leave out throws an exception. */
  private static final ClassValue<Class<?>> CONCRETE_CLASSES =
      new ClassValue<>() {
        @Override
        protected Class<?> computeValue(Class<?> type) {
          return new ByteBuddy()
              .subclass(type)
              .method(isAbstract())
              .intercept(ExceptionMethod.throwing(UnsupportedOperationException.class))
              .make()
              .load(
                  type.getClassLoader(),
                  ClassLoadingStrategy.UsingLookup.of(MethodHandles.lookup()))
              .getLoaded();
        }
      };

  @Override
  public void beforeAll(ExtensionContext context) {
    RuntimeDelegate.setInstance(create(FakeDelegate.class));
  }

  @Override
  public void afterAll(ExtensionContext context) {
    RuntimeDelegate.setInstance(null);
  }

  private static <T> T create(Class<T> type) {
    try {
      return type.cast(CONCRETE_CLASSES.get(type).getDeclaredConstructor().newInstance());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  abstract static class FakeDelegate extends RuntimeDelegate {

    @Override
    public Response.ResponseBuilder createResponseBuilder() {
      return create(FakeBuilder.class);
    }
  }

  abstract static class FakeBuilder extends Response.ResponseBuilder {

    private final FakeResponse response = create(FakeResponse.class);

    @Override
    public Response.ResponseBuilder status(int status) {
      response.status = status;
      return this;
    }

    @Override
    public Response.ResponseBuilder header(String name, Object value) {
      response.headers.add(name, value);
      return this;
    }

    @Override
    public Response.ResponseBuilder type(String mediaType) {
      return header(HttpHeaders.CONTENT_TYPE, mediaType);
    }

    @Override
    public Response.ResponseBuilder entity(Object entity) {
      response.entity = entity;
      return this;
    }

    @Override
    public Response build() {
      return response;
    }
  }

  abstract static class FakeResponse extends Response {

    private final MultivaluedMap<String, Object> headers = new MultivaluedHashMap<>();
    private int status;
    private Object entity;

    @Override
    public int getStatus() {
      return status;
    }

    @Override
    public StatusType getStatusInfo() {
      return Status.fromStatusCode(status);
    }

    @Override
    public MultivaluedMap<String, String> getStringHeaders() {
      MultivaluedMap<String, String> strings = new MultivaluedHashMap<>();
      headers.forEach(
          (name, values) -> values.forEach(value -> strings.add(name, value.toString())));
      return strings;
    }

    @Override
    public MultivaluedMap<String, Object> getMetadata() {
      return headers;
    }

    @Override
    public Object getEntity() {
      return entity;
    }
  }
}
