package org.justonce.simulation;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A public method of a service of the orders moves money, unless it is declared harmless here. */
final class MoneyMethods {

  /** Whole classes, or methods as {@code Class.method}. */
  static final Set<String> HARMLESS =
      Set.of(
          // they only read, or lock
          "ApprovalStore",
          "MoneyByDay",
          "OrderQueries",
          "OrderReader",
          "PaymentQueries",
          "ProviderTenants",
          "Stakes",
          "AuthorizationService.isLive",
          "AuthorizationService.takesHolds",
          "CaptureService.live",
          "DualControl.preview",
          "OrderService.lockDue",
          "OrderStore.find",
          "OrderStore.read",
          "PaymentLedger.applied",
          "PaymentLedger.find",
          "PaymentLedger.of",
          "PaymentLedger.ofOrder",
          "PaymentLedger.splitInto",
          "PaymentReversalLedger.missing",
          "RefundOutcomeService.mayRepeatALostOne",
          "RefundOutcomeService.pending",
          "RefundService.find",
          "RefundService.list",
          "RefundService.ofOrder",
          "RefundService.plan",
          "UnappliedPayments.isRecorded",
          // they change no amount, and no state of money
          "MetadataBackfill",
          "MetadataErasure",
          "MetadataIndex",
          "MetadataIndexing",
          "OrderReferenceStore",
          "StockLevelQueries",
          "CaptureService.checkAgain",
          "OrderService.awaitProvider",
          "OrderService.note",
          "OrderService.noteDuplicate",
          "OrderService.noteReplay",
          "RefundOutcomeService.noteChecked",
          // only the services call it, and these are actions
          "AuthorizationStore",
          // the same as place, in fewer round trips
          "OrderService.placeLast");

  private static final List<String> SCOPES =
      List.of("Stateless", "Singleton", "ApplicationScoped", "RequestScoped", "NodeSingleton");

  private MoneyMethods() {}

  /** As {@code Class.method}, of the services in and below these packages. */
  static Set<String> in(JavaClasses classes, String... packages) {
    return classes.stream()
        .filter(type -> isIn(type.getPackageName(), packages) && isService(type))
        .flatMap(type -> type.getMethods().stream())
        .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
        .filter(method -> !HARMLESS.contains(method.getOwner().getSimpleName()))
        .map(MoneyMethods::nameOf)
        .filter(name -> !HARMLESS.contains(name))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Resources and listeners only translate. */
  private static boolean isIn(String name, String... packages) {
    return !name.endsWith(".api")
        && Stream.of(packages).anyMatch(one -> (name + ".").startsWith(one + "."));
  }

  static String nameOf(JavaMethod method) {
    return method.getOwner().getSimpleName() + "." + method.getName();
  }

  private static boolean isService(JavaClass type) {
    return type.isTopLevelClass()
        && type.getModifiers().contains(JavaModifier.PUBLIC)
        && type.getAnnotations().stream()
            .anyMatch(annotation -> SCOPES.contains(annotation.getRawType().getSimpleName()));
  }
}
