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

/** Finds the methods that move money: all public service methods not declared harmless here. */
final class MoneyMethods {

  /** The classes, and the methods as {@code Class.method}, that do not count as moving money. */
  static final Set<String> NOT_MOVING_MONEY =
      Set.of(
          // These only read or lock.
          "ApprovalStore",
          "JournalQueries",
          "ReconciliationReport",
          "OrderList",
          "OrderQueries",
          "PaymentList",
          "PaymentQueries",
          "ProviderTenants",
          "AuthorizationService.hasActiveHold",
          "AuthorizationService.acceptsHolds",
          "CaptureService.activeHolds",
          "DualControl.requiring",
          "EarlyPayments.findOrders",
          "OrderService.lockDue",
          "OrderStore.find",
          "OrderStore.findCommitted",
          "OrderStore.read",
          "PaymentStore.applied",
          "PaymentStore.find",
          "PaymentStore.isOurs",
          "PaymentStore.ofOrder",
          "RefundOutcomeService.mayDuplicateLostRefund",
          "RefundOutcomeService.findPending",
          "RefundService.find",
          "RefundService.list",
          "RefundService.ofOrder",
          "ReceiptLinker.findUnlinked",
          // These change no amount and no payment state.
          "JournalCatchUp",
          "UpgradeJobs",
          "JournalJobs",
          "JournalPosting",
          "MetadataBackfill",
          "MetadataErasure",
          "MetadataIndex",
          "MetadataIndexing",
          "OrderReferenceStore",
          "ReservedUnitsRecount",
          "StockLevelQueries",
          "CaptureService.scheduleLookup",
          "OrderService.awaitProvider",
          "OrderService.addNote",
          "OrderService.recordDuplicate",
          "OrderService.recordReplay",
          "RefundOutcomeService.markChecked",
          // Only services call this store, and the simulation covers those services.
          "AuthorizationStore",
          // This does the same as OrderService.place, in fewer round trips.
          "OrderService.placeWithPostponedWrites");

  /** The classes that only services call. The simulation covers them through those services. */
  static final Set<String> BEHIND_SERVICES =
      Set.of(
          "Allocations",
          "UnconfirmedPayments",
          "ReceiptStore",
          "RefundResults",
          "RefundStore",
          "OrderHistory",
          "OrderStore",
          "PaymentReversalStore",
          "PaymentStore",
          "ReceiptBookkeeper",
          "ReceiptLocks",
          "Reservations");

  /**
   * The commands for money that moves without Justonce, which {@code MoneyOracleTest} simulates.
   */
  static final Set<String> IN_MONEY_ORACLE =
      Set.of("DualControl.recordPayment", "RecordedPayments.plan", "RecordedRefunds.planOfPayment");

  private static final List<String> BEAN_ANNOTATIONS =
      List.of("Stateless", "Singleton", "ApplicationScoped", "RequestScoped", "NodeSingleton");

  /** The packages that hold the money code. */
  static final List<String> PACKAGES =
      Stream.of("payment", "accounting", "order", "refund", "correction", "upgrade")
          .map("org.justonce."::concat)
          .toList();

  private MoneyMethods() {}

  /** Lists the money-moving methods in and below these packages, as {@code Class.method}. */
  static Set<String> findIn(JavaClasses classes, String... packages) {
    return classes.stream()
        .filter(type -> isServicePackage(type.getPackageName(), packages) && isService(type))
        .flatMap(type -> type.getMethods().stream())
        .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
        .filter(method -> !isGeneratedForRecord(method))
        .filter(method -> !NOT_MOVING_MONEY.contains(method.getOwner().getSimpleName()))
        .map(MoneyMethods::nameOf)
        .filter(name -> !NOT_MOVING_MONEY.contains(name))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Excludes the api packages, whose resources and listeners only delegate to services. */
  private static boolean isServicePackage(String name, String... packages) {
    return !name.endsWith(".api")
        && Stream.of(packages).anyMatch(parent -> (name + ".").startsWith(parent + "."));
  }

  private static boolean isGeneratedForRecord(JavaMethod method) {
    return method.getOwner().isRecord()
        && (method.getRawParameterTypes().isEmpty() || method.getName().equals("equals"));
  }

  static String nameOf(JavaMethod method) {
    return method.getOwner().getSimpleName() + "." + method.getName();
  }

  private static boolean isService(JavaClass type) {
    return type.isTopLevelClass()
        && type.getModifiers().contains(JavaModifier.PUBLIC)
        && type.getAnnotations().stream()
            .anyMatch(
                annotation -> BEAN_ANNOTATIONS.contains(annotation.getRawType().getSimpleName()));
  }
}
