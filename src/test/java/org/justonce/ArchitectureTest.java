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
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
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
import org.justonce.fixture.ProductSources;
import org.justonce.library.DelegatingResource;

/** Who may use whom, and what may stand in the archive. The classes are read once. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {

  private static final String ROOT = "org.justonce.";

  /** Stands for all of {@link #FOUNDATION_ROOMS} in the table. */
  private static final String FOUNDATION = "foundation";

  /** The library's packages below its two layers. */
  private static final Set<String> FOUNDATION_ROOMS =
      Set.of(
          "container",
          "text",
          "dialect",
          "log",
          "metrics",
          "sql",
          "commitwatch",
          "background",
          "throttle",
          "problem",
          "http",
          "paging",
          "platform");

  /** The library's packages whose types have names that hosts rely on, and so cannot move. */
  private static final Set<String> API_PACKAGES =
      Set.of("idempotency", "messaging", "library", "platform");

  /** Each package, with those below it, and the packages that it may use beside itself. */
  private static final Map<String, Set<String>> ROOMS =
      Map.ofEntries(
          // The library.
          entry("container", Set.of()),
          entry("text", Set.of()),
          entry("dialect", Set.of("container", "platform", "text")),
          entry("log", Set.of("platform", "text")),
          entry("metrics", Set.of("platform")),
          entry("sql", Set.of("container", "dialect", "platform")),
          entry("commitwatch", Set.of("container", "platform")),
          entry("background", Set.of("dialect", "log", "metrics", "platform", "sql")),
          entry("throttle", Set.of("container")),
          entry("problem", Set.of("platform")),
          entry("paging", Set.of("platform", "sql", "text")),
          entry("http", Set.of("container", "log", "platform", "text")),
          entry(
              "platform",
              Set.of(
                  "container", "dialect", "http", "log", "problem", "sql", "text", "commitwatch")),
          entry("idempotency", Set.of(FOUNDATION)),
          entry("messaging", Set.of(FOUNDATION)),
          entry("library", Set.of("idempotency", "messaging", FOUNDATION)),
          entry("operations", Set.of("idempotency", "messaging", FOUNDATION)),
          entry("testing", Set.of("idempotency", "messaging")),
          // The other modules.
          entry("business", Set.of(FOUNDATION)),
          entry("host", Set.of("idempotency", "messaging", FOUNDATION)),
          entry("setting", Set.of()),
          entry("launcher", Set.of("setting")),
          entry("outbound", Set.of("node", "setting", FOUNDATION)),
          entry("adapter", Set.of()),
          entry("driver", Set.of()),
          entry("client", Set.of()),
          entry("demo", Set.of("client")),
          entry("node", Set.of("setting", "business", FOUNDATION)),
          entry("security", Set.of("setting", "outbound", "node", "business", FOUNDATION)),
          entry("recovery", Set.of("node", "setting", FOUNDATION)),
          entry(
              "gateway",
              Set.of("node", "setting", "outbound", "idempotency", "security", FOUNDATION)),
          entry("broker", Set.of("reply", "library", "node", "setting", "messaging", FOUNDATION)),
          entry("otherservers", Set.of(FOUNDATION)),
          entry("spreadsheet", Set.of(FOUNDATION)),
          entry("reply", Set.of("setting", "node", "messaging", FOUNDATION)),
          entry(
              "catalogue",
              Set.of(
                  "spreadsheet",
                  "reply",
                  "node",
                  "business",
                  FOUNDATION,
                  "security",
                  "messaging",
                  "idempotency")),
          entry(
              "productfiles",
              Set.of("catalogue", "spreadsheet", "security", "idempotency", "node", FOUNDATION)),
          entry("payment", Set.of("node", "business", FOUNDATION)),
          entry("accounting", Set.of("payment", "recovery", "node", "business", FOUNDATION)),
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
                  "node",
                  "business",
                  FOUNDATION)),
          entry(
              "refund",
              Set.of(
                  "order",
                  "accounting",
                  "payment",
                  "catalogue",
                  "idempotency",
                  "security",
                  "node",
                  "business",
                  FOUNDATION)),
          entry("correction", Set.of("order", "payment", "node", "business", FOUNDATION)),
          entry("upgrade", Set.of("order", "accounting", "payment", "node", FOUNDATION)),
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
                  "node",
                  "business",
                  FOUNDATION)),
          entry(
              "endpoint",
              Set.of(
                  "setting",
                  "outbound",
                  "order",
                  "messaging",
                  "idempotency",
                  "security",
                  "node",
                  "business",
                  FOUNDATION)),
          entry(
              "admin",
              Set.of(
                  "operations",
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
                  "node",
                  "business",
                  FOUNDATION)),
          entry(
              "entry",
              Set.of(
                  "accounting",
                  "payment",
                  "admin",
                  "inquiry",
                  "provider",
                  "order",
                  "idempotency",
                  "security",
                  "node",
                  "business",
                  FOUNDATION)),
          entry(
              "inquiry",
              Set.of(
                  "refund",
                  "accounting",
                  "payment",
                  "order",
                  "security",
                  "node",
                  "business",
                  FOUNDATION)),
          entry(
              "console",
              Set.of(
                  "operations",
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
                  "node",
                  "business",
                  FOUNDATION)));

  /**
   * Of this package others may use the annotation only, but for those who operate it, the gateway,
   * and the library and its host, which set it up.
   */
  private static final String ANNOTATION_ONLY = "idempotency";

  private static final Set<String> OPERATORS =
      Set.of("admin", "console", "gateway", "library", "host", "operations", "testing");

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
          "entry",
          ROOT + "idempotency.admission.UnprotectedCalls",
          "productfiles",
          ROOT + "idempotency.IdempotencyProblem",
          "refund",
          ROOT + "idempotency.IdempotencyProblem");

  private final JavaClasses main = ProductSources.classes();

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
    Path root = Path.of("src/server/java/org/justonce");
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

  /** An API package both calls the packages that do its work, and has the types that they use. */
  @Test
  void noPackagesFormACycle() {
    SliceAssignment packages =
        new SliceAssignment() {
          @Override
          public SliceIdentifier getIdentifierOf(JavaClass type) {
            String name = type.getPackageName();
            return !name.startsWith(ROOT) || API_PACKAGES.contains(name.substring(ROOT.length()))
                ? SliceIdentifier.ignore()
                : SliceIdentifier.of(name);
          }

          @Override
          public String getDescription() {
            return "packages";
          }
        };
    SlicesRuleDefinition.slices().assignedFrom(packages).should().beFreeOfCycles().check(main);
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
    "security, foundation",
    "idempotency, foundation",
    "messaging, foundation",
    "accounting, payment",
    "order, accounting",
    "refund, order",
    "correction, order",
    "upgrade, accounting",
    "order, foundation",
    "sql, dialect",
    "order, catalogue",
    "order, messaging",
    "order, idempotency",
    "provider, order",
    "provider, idempotency",
    "provider, messaging",
    "admin, order",
    "admin, idempotency",
    "admin, foundation",
    "node, foundation",
    "security, node",
    "reply, messaging",
    "order, reply",
    "order, node",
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
            .resideInAPackage(ROOT + "idempotency..")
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
    try (Stream<Path> files = Files.walk(Path.of("src/server/webapp"))) {
      String jsonAccess = "(?<!chart)\\.json\\(|\\.(get\\w*|isNull|containsKey)\\('";
      assertThat(files.filter(file -> file.toString().endsWith(".xhtml")))
          .isNotEmpty()
          .allSatisfy(page -> assertThat(page).content().doesNotContainPattern(jsonAccess));
    }
  }

  private static final class JsonIntruder {
    final Object array = jakarta.json.Json.createArrayBuilder();
  }

  /** The libraries keep their startup beans, because hosts may depend on them by name. */
  @Test
  void theApplicationDeclaresPeriodicJobsOnlyOnTheJobSchedule() {
    assertThat(main.get(ROOT + "background.PeriodicWork").getDirectDependenciesToSelf())
        .extracting(use -> use.getOriginClass().getPackageName().substring(ROOT.length()))
        .map(name -> name.replaceFirst("^(idempotency|messaging)\\..*", "$1"))
        .containsOnly("node.job", "background", "idempotency", "messaging");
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
    try (Stream<Path> files = Files.walk(Path.of("src/server/webapp"))) {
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
  void everyPackageIsInOneModuleAndSaysWhatLivesInIt() {
    for (String room : ROOMS.keySet()) {
      assertThat(ProductSources.JAVA_FOLDERS)
          .map(folder -> folder.resolve("org/justonce/" + room))
          .filteredOn(Files::exists)
          .as(room)
          .singleElement()
          .satisfies(
              folder ->
                  assertThat(folder.resolve("package-info.java"))
                      .content()
                      .contains("/**", "package " + ROOT + room + ";"));
    }
  }

  @Test
  void theWarUsesNoPackageOutsideIt() {
    for (String room : new File("src/server/java/org/justonce").list()) {
      assertThat(ROOMS.get(room))
          .as(room)
          .doesNotContain("adapter", "client", "demo", "driver", "launcher");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "library, 30",
    "server, 45",
    "client, 45",
    "demo, 45",
    "launcher, 45",
    "settings, 45",
    "adapter, 45",
    "driver, 45"
  })
  void noFolderIsTooLargeToSurvey(String module, int mostFiles) throws IOException {
    try (Stream<Path> folders = Files.walk(Path.of("src", module, "java"))) {
      assertThat(folders.filter(Files::isDirectory))
          .allSatisfy(
              folder ->
                  assertThat(folder.toFile().listFiles(File::isFile))
                      .as("%s", folder)
                      .hasSizeLessThanOrEqualTo(mostFiles));
    }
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
    Set<String> allowed = table.getOrDefault(usersRoom, Set.of());
    if (used.isEquivalentTo(DelegatingResource.class)) {
      return allowed.contains(ANNOTATION_ONLY);
    }
    return (allowed.contains(room)
            || (allowed.contains(FOUNDATION) && FOUNDATION_ROOMS.contains(room)))
        && (!room.equals(ANNOTATION_ONLY)
            || OPERATORS.contains(usersRoom)
            || used.getFullName().equals(ONE_MORE.get(usersRoom))
            || (used.getFullName() + "$").startsWith(ANNOTATION + "$"));
  }

  private static String room(JavaClass type) {
    return type.getPackageName().substring(ROOT.length()).split("\\.", 2)[0];
  }
}
