package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.fixture.ProductSources;
import org.justonce.idempotency.Idempotent;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OpenApiDocument;
import org.justonce.it.rig.OpenApiValidator;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.operations.JustonceOperations;

/** What the server publishes about itself is what it does. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DocumentationIT {

  /** What else stands in a path of the document is no operation. */
  private static final Set<String> VERBS =
      Set.of("get", "post", "put", "delete", "patch", "head", "options", "trace");

  private final Site site;
  private final JsonObject document;
  private final List<JavaMethod> resourceMethods = readResourceMethods();

  DocumentationIT(TestBed bed) {
    this.site = bed.onPostgres();
    this.document = OpenApiDocument.of(site).withOnlySchemaReferences();
  }

  private static List<JavaMethod> readResourceMethods() {
    return ProductSources.classes().stream()
        // Only other hosts mount it.
        .filter(type -> !type.isEquivalentTo(JustonceOperations.class))
        .flatMap(type -> type.getMethods().stream())
        .filter(method -> method.isMetaAnnotatedWith(HttpMethod.class))
        .toList();
  }

  /** As the document has it: {@code POST /api/v1/orders/{id}}. */
  private static String verbAndPath(JavaMethod method) {
    String verb =
        method.getAnnotations().stream()
            .map(JavaAnnotation::getRawType)
            .filter(annotation -> annotation.isAnnotatedWith(HttpMethod.class))
            .map(annotation -> annotation.getAnnotationOfType(HttpMethod.class).value())
            .findFirst()
            .orElseThrow();
    JavaClass resource = method.getOwner();
    String path = resource.getAnnotationOfType(Path.class).value();
    if (method.isAnnotatedWith(Path.class)) {
      path += "/" + method.getAnnotationOfType(Path.class).value();
    }
    return verb + " /api" + path.replaceAll(":[^{}]*}", "}");
  }

  @Test
  void theDocumentHasExactlyTheOperationsThatThereAre() {
    Set<String> documented = new TreeSet<>();
    document
        .getJsonObject("paths")
        .forEach(
            (path, item) ->
                item.asJsonObject().keySet().stream()
                    .filter(VERBS::contains)
                    .forEach(verb -> documented.add(verb.toUpperCase() + " " + path)));
    assertThat(documented)
        .isEqualTo(
            resourceMethods.stream()
                .map(DocumentationIT::verbAndPath)
                .collect(Collectors.toCollection(TreeSet::new)));
  }

  private JsonObject operation(JavaMethod method) {
    String[] verbAndPath = verbAndPath(method).split(" ");
    return document
        .getJsonObject("paths")
        .getJsonObject(verbAndPath[1])
        .getJsonObject(verbAndPath[0].toLowerCase());
  }

  @Test
  void eachProtectedOperationShowsTheHeaderTheReplayAndTheProblemsWithTheirBodies() {
    List<JavaMethod> isProtected =
        resourceMethods.stream().filter(m -> m.isAnnotatedWith(Idempotent.class)).toList();
    assertThat(isProtected).hasSizeGreaterThanOrEqualTo(3);
    for (JavaMethod method : isProtected) {
      JsonObject operation = operation(method);
      assertThat(operation.getJsonArray("parameters"))
          .extracting(parameter -> parameter.asJsonObject().getString("name"))
          .as(method.getFullName())
          .contains("Idempotency-Key", "Prefer");
      JsonObject responses = operation.getJsonObject("responses");
      assertThat(problems(responses, "400"))
          .contains("idempotency-key-invalid", "idempotency-key-missing", "unreadable-body");
      assertThat(problems(responses, "401")).containsExactly("unauthenticated");
      assertThat(problems(responses, "409"))
          .contains("idempotency-key-reused", "idempotency-request-in-progress");
      assertThat(problems(responses, "413")).containsExactly("payload-too-large");
      assertThat(problems(responses, "500")).contains("response-too-large", "internal-error");
      assertThat(problems(responses, "503"))
          .contains("idempotency-unavailable", "outcome-unknown", "busy", "overloaded");
      assertThat(responses.getJsonObject("503").getJsonObject("headers"))
          .containsKey("Retry-After");
      String success =
          responses.keySet().stream().filter(s -> s.startsWith("2")).findFirst().orElseThrow();
      assertThat(responses.getJsonObject(success).getJsonObject("headers"))
          .containsKeys("Idempotent-Replayed", "Preference-Applied");
    }
  }

  @Test
  void aCallbackNeedsNoApiKeyAndShowsItsOwnProblems() {
    JsonObject operation =
        document
            .getJsonObject("paths")
            .getJsonObject("/api/v1/webhooks/{provider}")
            .getJsonObject("post");
    assertThat(operation.getJsonArray("security")).isEmpty();
    JsonObject responses = operation.getJsonObject("responses");
    assertThat(problems(responses, "400"))
        .containsExactlyInAnyOrder("invalid-parameter", "malformed-request", "unreadable-body");
    assertThat(problems(responses, "401")).containsExactly("signature-invalid");
    assertThat(problems(responses, "409")).containsExactly("message-id-reused");
    assertThat(problems(responses, "413")).containsExactly("payload-too-large");
    assertThat(problems(responses, "415")).containsExactly("unsupported-media-type");
    assertThat(problems(responses, "503"))
        .containsExactlyInAnyOrder("busy", "effect-unknown", "store-unavailable");
    assertThat(responses).doesNotContainKey("403");
  }

  @Test
  void everyAnswerShowsTheIdOfItsRequest() {
    document
        .getJsonObject("paths")
        .values()
        .forEach(
            item ->
                item.asJsonObject().values().stream()
                    .filter(JsonObject.class::isInstance)
                    .map(operation -> operation.asJsonObject().getJsonObject("responses"))
                    .filter(responses -> responses != null)
                    .flatMap(responses -> responses.values().stream())
                    .forEach(
                        response ->
                            assertThat(response.asJsonObject().getJsonObject("headers"))
                                .containsKey("X-Request-ID")));
  }

  private static Set<String> problems(JsonObject responses, String status) {
    JsonObject examples =
        responses
            .getJsonObject(status)
            .getJsonObject("content")
            .getJsonObject("application/problem+json")
            .getJsonObject("examples");
    examples.forEach(
        (code, example) -> {
          JsonObject body = example.asJsonObject().getJsonObject("value");
          assertThat(body.getString("code")).isEqualTo(code);
          assertThat(body.getInt("status")).hasToString(status);
          assertThat(body.get("retryable")).isIn(JsonValue.TRUE, JsonValue.FALSE);
        });
    return examples.keySet();
  }

  @Test
  void theProblemsOfARejectedOrderFitTheirSchemaWithEachField() {
    OpenApiValidator validator = new OpenApiValidator(OpenApiDocument.of(site));
    Set<String> fields = new TreeSet<>();
    for (Call order :
        List.of(
            site.acme().order("limited-edition", 1_000_000),
            site.acme().order("no-such-product", 1),
            site.acme().order("limited-edition", 0).key(UUID.randomUUID().toString()),
            site.as(null).order("limited-edition", 1))) {
      fields.addAll(validator.assertValid(order.send()).json().keySet());
    }
    assertThat(document.getValue("/components/schemas/Problem/properties").asJsonObject())
        .containsOnlyKeys(fields);
  }

  @Test
  void readsShowNoKey() {
    resourceMethods.stream()
        .filter(method -> method.isAnnotatedWith(GET.class))
        .forEach(
            method -> assertThat(operation(method).toString()).doesNotContain("Idempotency-Key"));
  }

  @Test
  void everyProblemOfTheDocumentHasAPage() {
    document
        .getJsonObject("paths")
        .values()
        .forEach(
            item ->
                item.asJsonObject().values().stream()
                    .filter(JsonObject.class::isInstance)
                    .map(operation -> operation.asJsonObject().getJsonObject("responses"))
                    .filter(responses -> responses != null)
                    .flatMap(
                        responses ->
                            responses.keySet().stream()
                                .filter(status -> status.compareTo("400") >= 0)
                                .flatMap(status -> problems(responses, status).stream()))
                    .distinct()
                    .forEach(
                        code ->
                            assertThat(site.server().status("/problems/" + code))
                                .as(code)
                                .isEqualTo(200)));
  }

  @Test
  void thePolicyPageTellsTheConfigurationThatRuns() {
    Answer page = site.as(null).get("/policy/idempotency").send();
    assertThat(page.status()).isEqualTo(200);
    assertThat(page.header("Content-Type").orElseThrow()).startsWith("text/html");
    assertThat(page.text())
        .contains(
            "Idempotency-Key", "SHA-256", "PT24H", "POST /api/v1/orders<", "409 idempotency-key")
        .contains("401, 403, 408, 425, 429", "Content-Type", "1048576 bytes", "at most PT30S");
  }

  @Test
  void theFirstPageLeadsToAllPages() {
    Answer page = site.as(null).get("/").send();
    assertThat(page.status()).isEqualTo(200);
    assertThat(page.header("Content-Type").orElseThrow()).startsWith("text/html");
    assertThat(page.header("Content-Security-Policy")).contains("default-src 'none'");
    assertThat(page.header("X-Content-Type-Options")).contains("nosniff");
    List<String> links =
        Pattern.compile("href=\"([^\"]+)\"")
            .matcher(page.text())
            .results()
            .map(link -> link.group(1))
            .toList();
    assertThat(links)
        .contains("/admin/", "/openapi", "/openapi/ui/", "/problems/", "/policy/idempotency")
        .allSatisfy(link -> assertThat(site.server().status(link)).isBetween(200, 399));
  }

  @Test
  void theFirstPageIsOnlyForReading() {
    Api anybody = site.as(null);
    assertThat(anybody.call("HEAD", "/", null).send().status()).isEqualTo(200);
    assertThat(anybody.post("/").send().summary()).isEqualTo("405 method-not-allowed");
    assertThat(anybody.get("/no-such-page").send().summary()).isEqualTo("404 not-found");
  }
}
