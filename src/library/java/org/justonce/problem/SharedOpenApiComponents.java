package org.justonce.problem;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.Components;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.Reference;
import org.eclipse.microprofile.openapi.models.examples.Example;
import org.eclipse.microprofile.openapi.models.headers.Header;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;
import org.eclipse.microprofile.openapi.models.responses.APIResponses;

/**
 * Moves the examples, headers and responses that operations share to the components of the OpenAPI
 * document, and refers to them there. It never changes an existing component.
 */
public final class SharedOpenApiComponents {

  private final Components components;
  private final Kind<Example> examples;
  private final Kind<Header> headers;
  private final Kind<Parameter> parameters;
  private final Kind<APIResponse> responses;

  public SharedOpenApiComponents(Components components) {
    this.components = components;
    this.examples = Kind.of("examples", components.getExamples(), OASFactory::createExample);
    this.headers = Kind.of("headers", components.getHeaders(), OASFactory::createHeader);
    this.parameters =
        Kind.of("parameters", components.getParameters(), OASFactory::createParameter);
    this.responses = Kind.of("responses", components.getResponses(), OASFactory::createAPIResponse);
  }

  /** The components of one kind, by name. */
  private record Kind<T extends Reference<T>>(
      String name, Map<String, T> byName, Supplier<T> factory) {

    private static <T extends Reference<T>> Kind<T> of(
        String name, Map<String, T> existing, Supplier<T> factory) {
      return new Kind<>(name, new LinkedHashMap<>(existing == null ? Map.of() : existing), factory);
    }

    /** Registers the component and returns a reference. A name that is taken gets a number. */
    private T share(String preferredName, T component) {
      if (component.getRef() != null) {
        return component;
      }
      String uniqueName = preferredName;
      for (int i = 2; !byName.getOrDefault(uniqueName, component).equals(component); i++) {
        uniqueName = preferredName + "-" + i;
      }
      byName.putIfAbsent(uniqueName, component);
      return factory.get().ref("#/components/" + name + "/" + uniqueName);
    }
  }

  /** Registers the example of an error response under its code, and returns a reference to it. */
  public Example share(String code, Example example) {
    return examples.share(code, example);
  }

  /**
   * Replaces the operation's request headers, response headers and error responses by references.
   *
   * @param problems the first problem code of each status, which names the shared response
   */
  public void share(Operation operation, Map<String, String> problems) {
    if (operation.getParameters() != null) {
      operation.setParameters(operation.getParameters().stream().map(this::share).toList());
    }
    APIResponses byStatus = operation.getResponses();
    List.copyOf(byStatus.getAPIResponses().entrySet())
        .forEach(
            entry -> {
              APIResponse response = entry.getValue();
              shareHeaders(response);
              String code = problems.get(entry.getKey());
              if (code != null) {
                byStatus.addAPIResponse(entry.getKey(), responses.share(code, response));
              }
            });
  }

  private Parameter share(Parameter parameter) {
    return parameter.getIn() == Parameter.In.HEADER
        ? parameters.share(parameter.getName(), parameter)
        : parameter;
  }

  private void shareHeaders(APIResponse response) {
    if (response.getHeaders() != null) {
      Map<String, Header> shared = new LinkedHashMap<>();
      response
          .getHeaders()
          .forEach((name, header) -> shared.put(name, headers.share(name, header)));
      response.setHeaders(shared);
    }
  }

  public void writeToDocument() {
    components.setExamples(examples.byName);
    components.setHeaders(headers.byName);
    components.setParameters(parameters.byName);
    components.setResponses(responses.byName);
  }
}
