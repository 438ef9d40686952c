package org.justonce.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedMethods;
import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;
import static org.junit.platform.commons.support.ReflectionSupport.findMethods;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.AfterClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContext;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The JUnit extension that repeats a class annotated with {@link OnEachDatabase}. */
class EachDatabaseExtension
    implements ClassTemplateInvocationContextProvider,
        BeforeClassTemplateInvocationCallback,
        AfterClassTemplateInvocationCallback,
        AfterEachCallback {

  /** The system property in which the build names the tier. */
  private static final String TIER = "unit.tier";

  private record Run(String databaseKind) implements ClassTemplateInvocationContext {

    @Override
    public String getDisplayName(int index) {
      return databaseKind;
    }

    @Override
    public void prepareInvocation(ExtensionContext context) {
      DatabaseParameter.select(context, databaseKind);
    }
  }

  @Override
  public boolean supportsClassTemplate(ExtensionContext context) {
    return true;
  }

  @Override
  public Stream<ClassTemplateInvocationContext> provideClassTemplateInvocationContexts(
      ExtensionContext context) {
    requireNoLandingMethod(context.getRequiredTestClass());
    String tier = context.getConfigurationParameter(TIER).orElse("");
    return DatabaseParameter.fixedKind(context)
        .map(Stream::of)
        .orElseGet(() -> kinds(tier, context.getTags().contains("landing")))
        .map(Run::new);
  }

  /** The databases in a tier. A class with the tag {@code landing} runs in no other tier. */
  static Stream<String> kinds(String tier, boolean isLandingClass) {
    return switch (isLandingClass ? "" : tier) {
      case "first" -> Stream.of("postgresql");
      case "landing" -> Stream.of("derby");
      default -> Stream.of("derby", "postgresql");
    };
  }

  /** Such a method would run only in the landing tier, and there only on Derby. */
  static void requireNoLandingMethod(Class<?> testClass) {
    Predicate<Method> isLanding =
        method ->
            findRepeatableAnnotations(method, Tag.class).stream()
                .anyMatch(tag -> tag.value().equals("landing"));
    assertThat(findMethods(testClass, isLanding, TOP_DOWN))
        .as("with @OnEachDatabase, only a whole class can have the tag \"landing\"")
        .isEmpty();
  }

  @Override
  public void beforeClassTemplateInvocation(ExtensionContext context) {
    invoke(OnEachDatabase.BeforeDatabase.class, context);
  }

  @Override
  public void afterClassTemplateInvocation(ExtensionContext context) {
    nameDatabaseInFailure(context);
    invoke(OnEachDatabase.AfterDatabase.class, context);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    nameDatabaseInFailure(context);
  }

  /** Surefire reports only the number of a run, so the stack trace must name the database. */
  private static void nameDatabaseInFailure(ExtensionContext context) {
    String note = "failed on " + DatabaseParameter.kind(context);
    context.getExecutionException().ifPresent(e -> e.addSuppressed(new AssertionError(note)));
  }

  private static void invoke(Class<? extends Annotation> annotation, ExtensionContext context) {
    for (Method method :
        findAnnotatedMethods(context.getRequiredTestClass(), annotation, TOP_DOWN)) {
      context.getExecutableInvoker().invoke(method, context.getRequiredTestInstance());
    }
  }
}
