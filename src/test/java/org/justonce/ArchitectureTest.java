package org.justonce;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.beans.Introspector;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.ProductSources;

/** Who may use whom, and what may stand in the archive. The classes are read once. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {

  private static final String ROOT = "org.justonce.";

  /** Each package, with those below it, and the packages that it may use beside itself. */
  private static final Map<String, Set<String>> ROOMS =
      Map.ofEntries(
          entry("platform", Set.of()),
          entry("setting", Set.of()),
          entry("launcher", Set.of("setting")),
          entry("outbound", Set.of("application", "setting", "platform")),
          entry("adapter", Set.of()),
          entry("driver", Set.of()),
          entry("client", Set.of()),
          entry("demo", Set.of("client")),
          entry("application", Set.of("setting", "platform")),
          entry("security", Set.of("setting", "outbound", "application", "platform")),
          entry("recovery", Set.of("application", "setting", "platform")),
          entry("idempotency", Set.of("platform")),
          entry(
              "gateway",
              Set.of("application", "setting", "outbound", "idempotency", "security", "platform")),
          entry("messaging", Set.of("platform")),
          entry("broker", Set.of("application", "setting", "messaging", "platform")),
          entry("library", Set.of("idempotency", "messaging", "platform")),
          entry("portability", Set.of("platform")),
          entry("spreadsheet", Set.of("platform")),
          entry("reply", Set.of("setting", "application", "messaging", "platform")),
          entry(
              "catalogue",
              Set.of(
                  "spreadsheet",
                  "reply",
                  "application",
                  "platform",
                  "security",
                  "messaging",
                  "idempotency")),
          entry(
              "productfiles",
              Set.of(
                  "catalogue",
                  "spreadsheet",
                  "security",
                  "idempotency",
                  "application",
                  "platform")),
          entry("payment", Set.of("application", "platform")),
          entry("accounting", Set.of("payment", "recovery", "application", "platform")),
          entry(
              "order",
              Set.of(
                  "accounting",
                  "payment",
                  "recovery",
                  "setting",
                  "catalogue",
                  "reply",
                  "messaging",
                  "idempotency",
                  "security",
                  "application",
                  "platform")),
          entry(
              "refund",
              Set.of(
                  "order",
                  "accounting",
                  "payment",
                  "catalogue",
                  "idempotency",
                  "security",
                  "application",
                  "platform")),
          entry("correction", Set.of("order", "payment", "application", "platform")),
          entry("upgrade", Set.of("order", "accounting", "payment", "application", "platform")),
          entry(
              "provider",
              Set.of(
                  "refund",
                  "accounting",
                  "payment",
                  "recovery",
                  "reply",
                  "setting",
                  "outbound",
                  "order",
                  "messaging",
                  "idempotency",
                  "security",
                  "application",
                  "platform")),
          entry(
              "endpoint",
              Set.of(
                  "setting",
                  "outbound",
                  "order",
                  "messaging",
                  "idempotency",
                  "security",
                  "application",
                  "platform")),
          entry(
              "admin",
              Set.of(
                  "correction",
                  "refund",
                  "accounting",
                  "payment",
                  "recovery",
                  "inquiry",
                  "broker",
                  "endpoint",
                  "spreadsheet",
                  "provider",
                  "order",
                  "catalogue",
                  "messaging",
                  "idempotency",
                  "security",
                  "application",
                  "platform")),
          entry(
              "web",
              Set.of(
                  "accounting",
                  "payment",
                  "admin",
                  "inquiry",
                  "provider",
                  "order",
                  "idempotency",
                  "security",
                  "application",
                  "platform")),
          entry(
              "inquiry",
              Set.of(
                  "refund",
                  "accounting",
                  "payment",
                  "order",
                  "security",
                  "application",
                  "platform")),
          entry(
              "console",
              Set.of(
                  "correction",
                  "refund",
                  "accounting",
                  "payment",
                  "outbound",
                  "recovery",
                  "broker",
                  "reply",
                  "inquiry",
                  "spreadsheet",
                  "productfiles",
                  "endpoint",
                  "admin",
                  "provider",
                  "order",
                  "catalogue",
                  "messaging",
                  "idempotency",
                  "security",
                  "application",
                  "platform")));

  /**
   * Of this package others may use the annotation only, but for those who operate it, the gateway,
   * and the library, which sets it up.
   */
  private static final String ANNOTATION_ONLY = "idempotency";

  private static final Set<String> OPERATORS = Set.of("admin", "console", "gateway", "library");

  private static final List<String> MONEY_LAYERS =
      List.of("payment", "accounting", "order", "refund", "correction", "upgrade");

  private static final String JSON = "jakarta.json.Json";

  private static final String ANNOTATION = ROOT + "idempotency.Idempotent";

  /**
   * The one class more that a package may use: to show secrets once, to let reads take turns, to
   * report overload, to reject a refund because of its key.
   */
  private static final Map<String, String> ONE_MORE =
      Map.of(
          "endpoint",
          ROOT + "idempotency.ShownOnce",
          "web",
          ROOT + "idempotency.UnprotectedCalls",
          "productfiles",
          ROOT + "idempotency.IdempotencyProblem",
          "refund",
          ROOT + "idempotency.IdempotencyProblem");

  private final JavaClasses main =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("org.justonce");

  @Test
  void aPackageUsesOnlyWhatTheTableAllows() {
    usesOnly(ROOMS).check(main);
  }

  @Test
  void aMoneyPackageMayUseOnlyThoseBeforeIt() {
    for (int i = 0; i < MONEY_LAYERS.size(); i++) {
      assertThat(ROOMS.get(MONEY_LAYERS.get(i)))
          .doesNotContainAnyElementsOf(MONEY_LAYERS.subList(i, MONEY_LAYERS.size()));
    }
  }

  @Test
  void onlyThePaymentPackageWritesPaymentsAndReversals() throws IOException {
    Pattern write =
        Pattern.compile(
            "(INSERT INTO|UPDATE|DELETE FROM)\\s+(payment|money_back|reversal_share|pending_refund)\\b",
            Pattern.CASE_INSENSITIVE);
    Path root = Path.of("src/main/java/org/justonce");
    Set<String> writers = new TreeSet<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (write.matcher(Files.readString(file)).find()) {
          writers.add(root.relativize(file).getName(0).toString());
        }
      }
    }
    assertThat(writers).containsExactly("payment");
  }

  @Test
  void noPackagesFormACycle() {
    SlicesRuleDefinition.slices().matching(ROOT + "(**)").should().beFreeOfCycles().check(main);
  }

  @Test
  void theTableNamesExactlyThePackagesThatExist() {
    Set<String> packages =
        main.stream().map(one -> ROOT + room(one)).collect(Collectors.toCollection(TreeSet::new));
    assertThat(packages)
        .isEqualTo(
            ROOMS.keySet().stream()
                .map(ROOT::concat)
                .collect(Collectors.toCollection(TreeSet::new)));
  }

  @ParameterizedTest
  @CsvSource({
    "security, platform",
    "idempotency, platform",
    "messaging, platform",
    "accounting, payment",
    "order, accounting",
    "refund, order",
    "correction, order",
    "upgrade, accounting",
    "order, platform",
    "order, catalogue",
    "order, messaging",
    "order, idempotency",
    "provider, order",
    "provider, idempotency",
    "provider, messaging",
    "admin, order",
    "admin, idempotency",
    "admin, platform",
    "application, platform",
    "security, application",
    "reply, messaging",
    "order, reply",
    "order, application",
    "console, admin"
  })
  void aNarrowerTableFails(String room, String without) {
    assertThat(violations(usesOnly(narrowed(room, without)))).isNotEmpty();
  }

  @Test
  void aDependencyByAnnotationAloneIsSeen() {
    List<String> violations = violations(usesOnly(narrowed("order", "idempotency")));
    assertThat(violations).isNotEmpty().allMatch(line -> line.contains(" annotat"));
  }

  @Test
  void anotherClassThanTheAnnotationOfTheApiLayerIsRefused() {
    JavaClasses withIntruder =
        new ClassFileImporter().importClasses(org.justonce.order.ApiLayerIntruder.class);
    assertThat(usesOnly(ROOMS).evaluate(withIntruder).getFailureReport().getDetails())
        .singleElement()
        .asString()
        .contains("IdempotencyProblem");
  }

  /** Nodes whose clocks differ must agree on what has expired. */
  @Test
  void onlyTheDatabasesClockJudgesRecords() {
    ArchRule rule =
        noClasses()
            .that()
            .resideInAPackage(ROOT + "idempotency")
            .should()
            .callMethod(Instant.class, "now")
            .orShould()
            .callMethod(org.justonce.sql.StoredInstant.class, "now")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(Clock.class, Date.class);
    rule.check(main);
    JavaClasses order = new ClassFileImporter().importClasses(org.justonce.sql.StoredInstant.class);
    assertThat(order.get("org.justonce.sql.StoredInstant").getMethodCallsFromSelf())
        .as("the rule looks for what is written like this")
        .anyMatch(call -> call.getTarget().getFullName().equals("java.time.Instant.now()"));
  }

  /** Each call of {@code Json} looks through the class loaders for the implementation. */
  @Test
  void theImplementationOfJsonIsLookedForOnce() {
    ArchRule rule = noClasses().should().dependOnClassesThat().haveFullyQualifiedName(JSON);
    rule.check(main);
    JavaClasses intruder = new ClassFileImporter().importClasses(JsonIntruder.class);
    assertThat(rule.evaluate(intruder).hasViolation()).isTrue();
  }

  /** Charts write JSON for the browser, and forms are validated as the API's request documents. */
  @Test
  void theConsoleReadsTypedViewsAndNoJson() throws IOException {
    noClasses()
        .that()
        .resideInAPackage(ROOT + "console..")
        .and()
        .haveNameNotMatching(".*\\.(Chart|FormFields)")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("jakarta.json..")
        .check(main);
    try (Stream<Path> files = Files.walk(Path.of("src/main/webapp"))) {
      String jsonAccess = "(?<!chart)\\.json\\(|\\.(get\\w*|isNull|containsKey)\\('";
      assertThat(files.filter(file -> file.toString().endsWith(".xhtml")))
          .isNotEmpty()
          .allSatisfy(page -> assertThat(page).content().doesNotContainPattern(jsonAccess));
    }
  }

  private static final class JsonIntruder {
    final Object array = jakarta.json.Json.createArrayBuilder();
  }

  /** They are to be used without this application's business and its way to authenticate. */
  @ParameterizedTest
  @ValueSource(strings = {"idempotency", "messaging"})
  void theLayersKnowNeitherBusinessNorSecurity(String layer) {
    noClasses()
        .that()
        .resideInAnyPackage(ROOT + layer, ROOT + "platform")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            ROOT + "payment..",
            ROOT + "order..",
            ROOT + "provider..",
            ROOT + "admin..",
            ROOT + "console..",
            ROOT + "application..",
            ROOT + "catalogue",
            ROOT + "security",
            ROOT + "broker")
        .check(main);
  }

  /** The libraries keep their startup beans, because hosts may depend on them by name. */
  @Test
  void theApplicationDeclaresPeriodicJobsOnlyOnTheJobSchedule() {
    assertThat(main.get(ROOT + "platform.PeriodicWork").getDirectDependenciesToSelf())
        .extracting(use -> use.getOriginClass().getPackageName().substring(ROOT.length()))
        .containsOnly("application.job", "platform", "idempotency", "messaging");
    noClasses()
        .should()
        .dependOnClassesThat()
        .haveNameMatching("jakarta.ejb.(Schedules?|TimerService)|java.util.Timer")
        .check(main);
  }

  @Test
  void onlyTheBrokerKnowsArtemis() {
    ArchRule rule =
        noClasses()
            .that()
            .resideOutsideOfPackages(ROOT + "broker", ROOT + "adapter")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.activemq..", "org.apache.artemis..");
    rule.check(main);
    assertThat(main.get(ROOT + "broker.ArtemisBroker").getDirectDependenciesFromSelf())
        .anyMatch(d -> d.getTargetClass().getPackageName().startsWith("org.apache.activemq"));
  }

  /** What others have written must pass it on its way into a line. */
  @Test
  void onlyTheLogWritesToTheServersLog() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName(ROOT + "platform.Log")
        .and()
        // it speaks before there is a server
        .doNotHaveFullyQualifiedName(ROOT + "launcher.Launcher")
        .and()
        .doNotHaveFullyQualifiedName(ROOT + "launcher.JavaVersionCheck")
        .and()
        .doNotHaveFullyQualifiedName(ROOT + "launcher.DevelopmentServer")
        .and()
        .doNotHaveFullyQualifiedName(ROOT + "demo.Demo")
        .and()
        .doNotHaveFullyQualifiedName(ROOT + "demo.Sample")
        .and()
        .doNotHaveFullyQualifiedName(ROOT + "demo.Sandbox")
        .and(
            describe(
                "are no part of it", type -> !type.getName().startsWith(ROOT + "platform.Log$")))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.util.logging", "org.slf4j..")
        .orShould()
        .callMethod(Throwable.class, "printStackTrace")
        .orShould()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .check(main);
    assertThat(main.get(ROOT + "platform.Log").getDirectDependenciesFromSelf())
        .anyMatch(d -> d.getTargetClass().getPackageName().equals("java.util.logging"));
  }

  /** Payara reads only a record's components as properties, so a page must call its getters. */
  @Test
  void noPageReadsARecordsGetterAsAProperty() throws IOException {
    Set<String> properties = getterProperties(JavaClass::isRecord);
    assertThat(properties).isNotEmpty();
    properties.removeAll(
        getterProperties(type -> !type.isRecord() && type.getName().startsWith(ROOT + "console.")));
    properties.remove("first"); // A loop's status has it too.

    Pattern use =
        Pattern.compile(
            "(?<!action=\")#\\{[^}]*\\.(%s)\\b(?!\\()".formatted(String.join("|", properties)));
    try (Stream<Path> files = Files.walk(Path.of("src/main/webapp"))) {
      for (Path page : files.filter(file -> file.toString().endsWith(".xhtml")).toList()) {
        assertThat(use.matcher(Files.readString(page)).results().map(found -> found.group(1)))
            .as("%s", page)
            .isEmpty();
      }
    }
  }

  private Set<String> getterProperties(Predicate<JavaClass> owners) {
    return main.stream()
        .filter(owners)
        .flatMap(type -> type.getMethods().stream())
        .filter(method -> method.getName().matches("(get|is)[A-Z].*"))
        .filter(method -> method.getParameters().isEmpty())
        .map(method -> Introspector.decapitalize(method.getName().replaceFirst("get|is", "")))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** It is loaded on servers that have no Artemis. */
  @Test
  void theBeanThatStartsTheBrokerNamesNoArtemisType() {
    noClasses()
        .that()
        .haveFullyQualifiedName(ROOT + "broker.EmbeddedBroker")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("org.apache.activemq..")
        .check(main);
  }

  @Test
  void theArchiveUsesStandardsAndTheLibrariesInItOnly() {
    onlyKnownLibraries().check(main);
    JavaClasses vendor =
        new ClassFileImporter().importClasses(org.justonce.order.VendorIntruder.class);
    assertThat(onlyKnownLibraries().evaluate(vendor).hasViolation()).isTrue();
  }

  private static ArchRule onlyKnownLibraries() {
    return classes()
        .that()
        // Not in the archive: demo.web uses the JDK's HTTP server, and the client uses Jackson.
        .resideOutsideOfPackages(
            ROOT + "broker", ROOT + "adapter", ROOT + "demo.web", ROOT + "client")
        .should()
        .onlyDependOnClassesThat(
            describe(
                "are of Java, Jakarta EE, MicroProfile or in the archive",
                target ->
                    target.getBaseComponentType().isPrimitive()
                        || isKnownLibrary(target.getBaseComponentType().getPackageName() + ".")));
  }

  private static boolean isKnownLibrary(String packageName) {
    return List.of(
            ROOT,
            "java.",
            "javax.crypto.",
            "javax.management.",
            "javax.naming.",
            "javax.net.",
            "javax.sql.",
            "javax.xml.stream.",
            "javax.xml.namespace.",
            "jakarta.",
            "org.eclipse.microprofile.",
            "org.flywaydb.core.",
            "org.flywaydb.database.postgresql.",
            "com.github.benmanes.caffeine.",
            "org.apache.commons.csv.",
            "org.apache.commons.io.",
            "org.dhatim.fastexcel.",
            "org.primefaces.",
            "com.stripe.",
            "com.nimbusds.",
            "net.minidev.json.",
            "org.apache.hc.",
            "org.apache.commons.pool2.",
            "org.apache.james.mime4j.",
            "redis.clients.jedis.",
            "io.micrometer.",
            "io.smallrye.openapi.",
            "com.fasterxml.uuid.")
        .stream()
        .anyMatch(packageName::startsWith);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Impl", "Base", "Manager", "Util", "Utils", "Helper", "Default"})
  void noClassHidesBehindAnEmptySuffix(String suffix) {
    noClasses().should().haveSimpleNameEndingWith(suffix).check(main);
  }

  @Test
  void everyPackageSaysWhatLivesInIt() {
    for (String room : ROOMS.keySet()) {
      String folder = ProductSources.OUTSIDE_WAR.contains(room) ? room : "main";
      Path door = Path.of("src", folder, "java/org/justonce", room, "package-info.java");
      assertThat(door).exists();
      assertThat(door).content().contains("/**").contains("package " + ROOT + room + ";");
    }
    assertThat(ProductSources.JAVA_FOLDERS)
        .flatMap(folder -> List.of(folder.resolve("org/justonce").toFile().list()))
        .hasSize(ROOMS.size());
  }

  @Test
  void theWarUsesNoPackageOutsideIt() {
    for (String room : new File("src/main/java/org/justonce").list()) {
      assertThat(ROOMS.get(room)).as(room).noneMatch(ProductSources.OUTSIDE_WAR::contains);
    }
  }

  /** Released types cannot move, so the libraries' packages may be larger. */
  @Test
  void noFolderOfTheApplicationIsTooLargeToSurvey() {
    Map<String, Long> sizes =
        main.stream()
            .filter(type -> type.isTopLevelClass() && !type.getSimpleName().equals("package-info"))
            .filter(type -> !Set.of("platform", "idempotency", "messaging").contains(room(type)))
            .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting()));
    assertThat(sizes).allSatisfy((name, size) -> assertThat(size).as(name).isLessThan(45));
  }

  @Test
  void nobodyKnowsAnAdapterButByItsInterface() {
    assertThat(main.get(ROOT + "provider.ProviderProtocol").getSubclasses())
        .hasSizeGreaterThan(1)
        .extracting(JavaClass::getPackageName)
        .doesNotHaveDuplicates()
        .allSatisfy(
            adapter ->
                noClasses()
                    .that()
                    .resideOutsideOfPackage(adapter)
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(adapter)
                    .check(main));
  }

  private static Map<String, Set<String>> narrowed(String room, String without) {
    Map<String, Set<String>> table = new TreeMap<>(ROOMS);
    Set<String> uses = new TreeSet<>(ROOMS.get(room));
    assertThat(uses.remove(without)).isTrue();
    table.put(room, uses);
    return table;
  }

  private List<String> violations(ArchRule rule) {
    return rule.evaluate(main).getFailureReport().getDetails();
  }

  private static ArchRule usesOnly(Map<String, Set<String>> table) {
    return classes()
        .should(
            new ArchCondition<JavaClass>("use only the packages that the table allows") {
              @Override
              public void check(JavaClass user, ConditionEvents events) {
                for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
                  if (!isAllowed(table, user, dependency.getTargetClass())) {
                    events.add(
                        SimpleConditionEvent.violated(dependency, dependency.getDescription()));
                  }
                }
              }
            });
  }

  private static boolean isAllowed(
      Map<String, Set<String>> table, JavaClass user, JavaClass target) {
    JavaClass used = target.getBaseComponentType();
    if (!used.getPackageName().startsWith(ROOT) || room(used).equals(room(user))) {
      return true;
    }
    String room = room(used);
    String usersRoom = room(user);
    return table.getOrDefault(usersRoom, Set.of()).contains(room)
        && (!room.equals(ANNOTATION_ONLY)
            || OPERATORS.contains(usersRoom)
            || used.getFullName().equals(ONE_MORE.get(usersRoom))
            || (used.getFullName() + "$").startsWith(ANNOTATION + "$"));
  }

  private static String room(JavaClass type) {
    return type.getPackageName().substring(ROOT.length()).split("\\.", 2)[0];
  }
}
