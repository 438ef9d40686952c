package org.justonce.idempotency.documentation;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.headers.Header;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.admission.RateLimits;
import org.justonce.idempotency.claim.Tombstones;
import org.justonce.idempotency.operation.OperationPolicies;
import org.justonce.idempotency.operation.OperationPolicy;
import org.justonce.idempotency.operation.OperationScanner;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.replay.StoredStatus;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemType;
import org.justonce.problem.OpenApiContribution;

/** Describes in the OpenAPI document what a key does to each protected operation. */
@ApplicationScoped
public class OpenApiKeyDescription implements OpenApiContribution {

  private static final List<CommonProblem> SHARED_PROBLEMS =
      List.of(
          CommonProblem.UNREADABLE_BODY,
          CommonProblem.PAYLOAD_TOO_LARGE,
          CommonProblem.UNSUPPORTED_MEDIA_TYPE,
          CommonProblem.BUSY,
          CommonProblem.EFFECT_UNKNOWN,
          CommonProblem.IDEMPOTENCY_UNAVAILABLE);

  @Inject private OperationScanner found;
  @Inject private OperationPolicies operations;
  @Inject private KeyHeader keyHeader;
  @Inject private Tombstones tombstones;
  @Inject private RateLimits rates;
  @Inject private AnonymousCallers anonymousCallers;

  @Override
  public List<? extends ProblemType> problems(PathItem.HttpMethod method, String path) {
    if (find(method, path).isEmpty()) {
      return new ArrayList<>();
    }
    List<ProblemType> problems = new ArrayList<>(List.of(IdempotencyProblem.values()));
    if (tombstones.lifetime().isEmpty()) {
      problems.remove(IdempotencyProblem.KEY_EXPIRED);
    }
    if (!rates.isEnabled()) {
      problems.remove(IdempotencyProblem.RATE_LIMITED);
    }
    if (!anonymousCallers.arePossible()) {
      problems.remove(IdempotencyProblem.KEY_TAKEN);
    }
    problems.addAll(SHARED_PROBLEMS);
    return problems;
  }

  @Override
  public void complete(PathItem.HttpMethod method, String path, Operation operation) {
    find(method, path).ifPresent(its -> describe(operation, its));
  }

  /** The paths of the application's operations are relative to its base path. */
  private Optional<OperationPolicy> find(PathItem.HttpMethod method, String path) {
    return found.operations().entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(method + " "))
        .filter(entry -> path.endsWith(entry.getKey().substring(method.name().length() + 1)))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private void describe(Operation operation, OperationPolicy its) {
    // The key has no example, because a tool would send that one key with every request.
    for (String name : keyHeader.names()) {
      operation.addParameter(
          header(
                  name,
                  "idempotency key: 1 to 255 visible ASCII characters, with or without quotes, such as"
                      + " a new UUID; use the same key for all retries of a request")
              .required(operations.demandsKey(its) && keyHeader.names().size() == 1)
              .schema(OASFactory.createSchema().addType(Schema.SchemaType.STRING)));
    }
    operation.addParameter(
        header(
                "Prefer",
                "wait=N: if the first request with this key is still running, wait up to N seconds"
                    + " for its answer")
            .schema(
                OASFactory.createSchema().addType(Schema.SchemaType.STRING).addExample("wait=10")));
    operation
        .getResponses()
        .getAPIResponses()
        .forEach((status, response) -> describe(Integer.parseInt(status), response));
  }

  private static Parameter header(String name, String description) {
    return OASFactory.createParameter().name(name).in(Parameter.In.HEADER).description(description);
  }

  private static void describe(int status, APIResponse response) {
    if (StoredStatus.isStored(status)) {
      response.addHeader(
          StoredResponse.REPLAYED, text("true if this is the stored answer of an earlier request"));
    }
    response.addHeader("Preference-Applied", text("wait=N if the server waited as requested"));
  }

  private static Header text(String description) {
    return OASFactory.createHeader()
        .description(description)
        .schema(OASFactory.createSchema().addType(Schema.SchemaType.STRING));
  }
}
