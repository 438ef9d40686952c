package org.justonce.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InheritedOperationsTest {

  @Path("a")
  interface Plain {
    @POST
    void sell();
  }

  @Path("a")
  interface MarkedMethod {
    @POST
    @Idempotent
    void sell();
  }

  @Path("a")
  @Idempotent
  interface MarkedType {
    @POST
    void sell();
  }

  @Idempotent
  abstract static class MarkedParent {
    @POST
    public void sell() {}
  }

  abstract static class ParentWithMarkedMethod {
    @POST
    @Idempotent
    public void sell() {}
  }

  static class OnImplementation implements Plain {
    @Override
    @Idempotent
    public void sell() {}
  }

  static class OnInterfacesMethod implements MarkedMethod {
    @Override
    public void sell() {}
  }

  static class OnInterface implements MarkedType {
    @Override
    public void sell() {}
  }

  @Path("a")
  static class OnParent extends MarkedParent {}

  static class Nowhere implements Plain {
    @Override
    public void sell() {}
  }

  static class OnBoth implements MarkedMethod {
    @Override
    @Idempotent
    public void sell() {}
  }

  @Idempotent
  static class OnClass implements Plain {
    @Override
    public void sell() {}
  }

  @Path("a")
  static class Inherited extends ParentWithMarkedMethod {}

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
      classes = {Nowhere.class, OnBoth.class, OnClass.class, Inherited.class, MarkedType.class})
  void correctlyAnnotatedAndUnannotatedResourcesAreNotReported(Class<?> resource) {
    assertThat(InheritedOperations.unprotectedIn(resource)).isEmpty();
  }
}
