package org.justonce.library.interception;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.Proxies;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.SessionBeans;

/** Tests which operations stop the start because they do not join the transaction of a key. */
class TransactionCheckTest {

  @Stereotype
  @Transactional
  @Retention(RetentionPolicy.RUNTIME)
  @interface Service {}

  @Stereotype
  @Service
  @Retention(RetentionPolicy.RUNTIME)
  @interface Boundary {}

  static class Bare {
    @POST
    @Idempotent
    public void place() {}

    @POST
    public void unprotected() {}
  }

  static class OnMethod {
    @POST
    @Idempotent
    @Transactional
    public void place() {}
  }

  static class InheritedMethod extends OnMethod {}

  @Transactional
  static class OnClass extends Bare {}

  static class OnSuperclass extends OnClass {}

  @Service
  static class ByStereotype extends Bare {}

  @Boundary
  static class ByNestedStereotype extends Bare {}

  @Transactional(TxType.MANDATORY)
  static class Mandatory extends Bare {}

  @Stateless
  static class Ejb extends Bare {}

  /** The attribute applies only to the methods that this class declares. */
  @Stateless
  @TransactionAttribute(TransactionAttributeType.NEVER)
  static class EjbWithInheritedOperation extends Bare {}

  @Idempotent
  static class Reading {
    @GET
    public void read() {}
  }

  interface Orders<T> {
    @POST
    @Transactional
    void place(T order);
  }

  @Idempotent
  static class OnInterfaceOnly implements Orders<String> {
    @Override
    public void place(String order) {}
  }

  @Idempotent
  static class OnImplementation implements Orders<String> {
    @Override
    @Transactional
    public void place(String order) {}
  }

  @Idempotent
  static class OnOverriddenMethodOnly extends OnMethod {
    @Override
    public void place() {}
  }

  /** The compiler gives this class a bridge method, since its superclass is not public. */
  public static class Bridged extends Bare {}

  static class Leased {
    @POST
    @Idempotent(hold = Idempotent.Hold.LEASED)
    public void place() {}
  }

  static class FinalMethod {
    @POST
    @Idempotent
    @Transactional
    public final void place() {}
  }

  @Idempotent
  @Transactional
  static class OtherTypes {
    @POST
    @Transactional(TxType.SUPPORTS)
    public void supports() {}

    @POST
    @Transactional(TxType.NOT_SUPPORTED)
    public void notSupported() {}

    @POST
    @Transactional(TxType.NEVER)
    public void never() {}

    @POST
    @Transactional(TxType.REQUIRES_NEW)
    public void requiresNew() {}
  }

  @Stateless
  @Idempotent
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  static class EjbAttributes {
    /** An EJB container ignores {@code @Transactional}. */
    @POST
    @Transactional
    public void byClass() {}

    @POST
    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void byMethod() {}

    @POST
    @TransactionAttribute(TransactionAttributeType.REQUIRED)
    public void required() {}
  }

  @Stateless
  @TransactionManagement(TransactionManagementType.BEAN)
  static class BeanManaged extends Bare {}

  @Transactional
  static class NoBean extends Bare {}

  @Stateless
  @TransactionManagement(TransactionManagementType.BEAN)
  static class BeanManagedOutsideCdi extends Bare {}

  @Stateless
  static class EjbOutsideCdi extends Bare {}

  private final TransactionCheck check = new TransactionCheck();

  private void checkBean(Class<?> type, Annotation... annotations) {
    check.checkBean(
        Proxies.of(
            AnnotatedType.class,
            (_, method, _) ->
                switch (method.getName()) {
                  case "getJavaClass" -> type;
                  case "getAnnotations" -> Set.of(annotations);
                  default -> Set.of();
                }),
        SessionBeans.isAnnotated(type));
  }

  private void checkBean(Class<?> type) {
    checkBean(type, type.getAnnotations());
  }

  /** The lines of the failure that name an operation, without the name of this class. */
  private List<String> faults() {
    String prefix = "- " + getClass().getName() + "$";
    return check.failure().stream()
        .flatMap(failure -> failure.getMessage().lines())
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        OnMethod.class,
        InheritedMethod.class,
        OnClass.class,
        OnSuperclass.class,
        ByStereotype.class,
        ByNestedStereotype.class,
        Mandatory.class,
        OnImplementation.class,
        Ejb.class,
        EjbWithInheritedOperation.class,
        Reading.class
      })
  void aBeanWhoseOperationsJoinATransactionStarts(Class<?> type) {
    checkBean(type);

    assertThat(check.failure()).isEmpty();
  }

  @Test
  void anAnnotationThatAnExtensionHasAddedCounts() {
    checkBean(Leased.class, OnClass.class.getAnnotation(Transactional.class));

    assertThat(check.failure()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Bare.class,
        Leased.class,
        OnInterfaceOnly.class,
        OnOverriddenMethodOnly.class,
        Bridged.class,
        FinalMethod.class
      })
  void anOperationWithoutAnEffectiveAnnotationIsNamedWithItsStep(Class<?> type) {
    checkBean(type);

    assertThat(faults())
        .singleElement()
        .asString()
        .startsWith(type.getSimpleName() + ".place: Add @Transactional");
  }

  @Test
  void oneFailureNamesEachOperationWithAnotherTransactionType() {
    List.of(OtherTypes.class, EjbAttributes.class, BeanManaged.class).forEach(this::checkBean);

    assertThat(faults())
        .containsExactly(
            "BeanManaged.place: Let the container manage the transactions of this EJB.",
            "EjbAttributes.byClass: Change its transaction type from NOT_SUPPORTED to REQUIRED.",
            "EjbAttributes.byMethod: Change its transaction type from REQUIRES_NEW to REQUIRED.",
            "OtherTypes.never: Change its transaction type from NEVER to REQUIRED.",
            "OtherTypes.notSupported: Change its transaction type from NOT_SUPPORTED to REQUIRED.",
            "OtherTypes.requiresNew: Change its transaction type from REQUIRES_NEW to REQUIRED.",
            "OtherTypes.supports: Change its transaction type from SUPPORTS to REQUIRED.");
  }

  @Test
  void outsideCdiOnlyAnEjbCanHaveATransaction() {
    checkBean(OnClass.class);

    for (Class<?> type :
        List.of(
            OnClass.class,
            Bare.class,
            NoBean.class,
            EjbOutsideCdi.class,
            BeanManagedOutsideCdi.class)) {
      check.checkUnlessBean(type, SessionBeans.isAnnotated(type));
    }

    assertThat(faults())
        .satisfiesExactly(
            fault -> assertThat(fault).startsWith("BeanManagedOutsideCdi.place: Let the container"),
            fault -> assertThat(fault).startsWith("NoBean.place: Its class is no CDI bean"));
  }
}
