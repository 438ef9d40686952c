package org.justonce.idempotency.operation;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.idempotency.Idempotent;

/**
 * Tests the detection of {@code @Idempotent} annotations that inheritance hides from a server. The
 * nested resources are named after the position of the annotation.
 */
class InheritedOperationsTest {

  @Path("a")
  interface UnannotatedApi {
    @POST
    void sell();
  }

  @Path("a")
  interface ApiWithAnnotatedMethod {
    @POST
    @Idempotent
    void sell();
  }

  @Path("a")
  @Idempotent
  interface AnnotatedApi {
    @POST
    void sell();
  }

  @Idempotent
  abstract static class AnnotatedParent {
    @POST
    public void sell() {}
  }

  abstract static class ParentWithAnnotatedMethod {
    @POST
    @Idempotent
    public void sell() {}
  }

  static class OnImplementation implements UnannotatedApi {
    @Override
    @Idempotent
    public void sell() {}
  }

  static class OnInterfacesMethod implements ApiWithAnnotatedMethod {
    @Override
    public void sell() {}
  }

  static class OnInterface implements AnnotatedApi {
    @Override
    public void sell() {}
  }

  @Path("a")
  static class OnParent extends AnnotatedParent {}

  static class Unannotated implements UnannotatedApi {
    @Override
    public void sell() {}
  }

  static class OnBoth implements ApiWithAnnotatedMethod {
    @Override
    @Idempotent
    public void sell() {}
  }

  @Idempotent
  static class OnClass implements UnannotatedApi {
    @Override
    public void sell() {}
  }

  @Path("a")
  static class OnParentMethod extends ParentWithAnnotatedMethod {}

  @ParameterizedTest
  @ValueSource(
      classes = {
        OnImplementation.class,
        OnInterfacesMethod.class,
        OnInterface.class,
        OnParent.class
      })
  void anAnnotationThatAServerWouldMissIsReported(Class<?> resource) {
    assertThat(InheritedOperations.unprotectedIn(resource))
        .singleElement()
        .asString()
        .startsWith(resource.getName() + ".sell would run unprotected");
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Unannotated.class,
        OnBoth.class,
        OnClass.class,
        OnParentMethod.class,
        AnnotatedApi.class
      })
  void correctlyAnnotatedAndUnannotatedResourcesAreNotReported(Class<?> resource) {
    assertThat(InheritedOperations.unprotectedIn(resource)).isEmpty();
  }
}
