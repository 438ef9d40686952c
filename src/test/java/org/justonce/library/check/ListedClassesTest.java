package org.justonce.library.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.ext.Provider;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.example.notes.NoteResource;
import org.example.notes.NotesApplication;
import org.example.notes.listing.ForgetfulApplication;
import org.example.notes.mail.MailResource;
import org.example.stock.odd.ListingApplication;
import org.example.stock.web.PlainResource;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.ProductSources;
import org.justonce.idempotency.ResponseRecorder;
import org.justonce.library.LibraryFeature;

/** Tests the check for library providers that a JAX-RS application fails to register. */
class ListedClassesTest {

  private static final List<String> PROVIDERS =
      LibraryFeature.PROVIDERS.stream().map(Class::getName).toList();

  abstract static class WithoutServiceLoading extends Application {
    @Override
    public Map<String, Object> getProperties() {
      return Map.of(ListedClasses.LOAD_SERVICES, false);
    }
  }

  /** Registers all providers through the feature. */
  public static class WithFeature extends WithoutServiceLoading {
    @Override
    public Set<Class<?>> getClasses() {
      return Set.of(NoteResource.class, LibraryFeature.class);
    }
  }

  /** Lists a protected resource, and only one of the providers. */
  public static class WithOneProvider extends WithoutServiceLoading {
    @Override
    public Set<Class<?>> getClasses() {
      return Set.of(NoteResource.class, ResponseRecorder.class);
    }
  }

  /** Relies on class scanning, which does not find the library outside a WAR. */
  public static class WithScanning extends WithoutServiceLoading {}

  /** Lists a resource whose sub-resource is protected by {@code @Idempotent}. */
  public static class WithLocator extends WithoutServiceLoading {
    @Override
    public Set<Class<?>> getClasses() {
      return Set.of(PlainResource.class);
    }
  }

  /** Lists no protected resource, but a provider that has {@code @Idempotent} as its binding. */
  public static class Unprotected extends WithoutServiceLoading {
    @Override
    public Set<Class<?>> getClasses() {
      return Set.of(MailResource.class, ResponseRecorder.class);
    }
  }

  /** Lists a protected resource as a singleton instance. */
  public static class WithSingleton extends WithoutServiceLoading {
    @Override
    @SuppressWarnings("deprecation") // servers still support getSingletons
    public Set<Object> getSingletons() {
      return Set.of(new NoteResource());
    }
  }

  @Test
  void anApplicationThatListsOnlySingletonsLacksAllProviders() {
    assertLacksProviders(WithSingleton.class);
  }

  @Test
  void anApplicationWithUnlistedProtectedOperationsLacksAllProviders() {
    assertLacksProviders(WithScanning.class);
    assertLacksProviders(WithLocator.class);
  }

  @Test
  void aListWithAProtectedResourceAndOnlySomeProvidersLacksTheOthers() {
    assertLacksProviders(WithOneProvider.class);
  }

  @Test
  void theStartReportNamesTheApplicationAndTheFeatureThatItMustList() {
    List<String> lacking = ListedClasses.withoutProviders(Set.of(ForgetfulApplication.class));
    StartReport report = new StartReport(List.of(), List.of(), List.of(), lacking);

    assertThatThrownBy(report::requireNothingMissing)
        .hasMessage(
            """
            Justonce cannot start.
            - org.example.notes.listing.ForgetfulApplication loads no services \
            (jakarta.ws.rs.loadServices). Add org.justonce.library.LibraryFeature to its getClasses().
            """);
  }

  @Test
  void anApplicationWithoutAListOrWithoutProtectedResourcesLacksNone() {
    assertThat(ListedClasses.withoutProviders(Set.of(NotesApplication.class))).isEmpty();
    assertThat(ListedClasses.withoutProviders(Set.of(Unprotected.class))).isEmpty();
  }

  @Test
  void anApplicationThatLoadsOrListsTheFeatureLacksNoProvider() {
    assertThat(ListedClasses.withoutProviders(Set.of(ListingApplication.class, WithFeature.class)))
        .isEmpty();
  }

  @Test
  void theFeatureListsEveryProviderOfTheLibrary() {
    assertThat(
            ProductSources.classes().stream()
                .filter(
                    type ->
                        type.getSource()
                            .orElseThrow()
                            .getUri()
                            .toString()
                            .contains("justonce-layers"))
                .filter(type -> type.isAnnotatedWith(Provider.class))
                .map(JavaClass::getName))
        .containsExactlyInAnyOrderElementsOf(PROVIDERS);
  }

  private static void assertLacksProviders(Class<?> application) {
    assertThat(ListedClasses.withoutProviders(Set.of(application)))
        .containsExactly(application.getName());
  }
}
