package org.justonce.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.QueryParam;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.net.URLDecoder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.json.RequestDocumentReader;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/**
 * What a resource method reads of a request. All else is rejected, because an ignored filter lists
 * other people's data, and an ignored option has an effect that the caller did not ask for.
 *
 * @param queryNames the method's query parameters; a name that ends with a dot stands for all names
 *     that begin with it
 */
public record AcceptedInput(List<String> queryNames, boolean readsBody) {

  private static final int MAX_QUOTED_LENGTH = 100;

  /**
   * Finds {@link QueryParam} on the method's parameters, and on the fields of its class and of each
   * {@link BeanParam}. It adds the names of {@link QueryParams}.
   */
  public static AcceptedInput of(Method method) {
    Stream<String> injected =
        Stream.concat(
            Stream.of(method.getParameters()).flatMap(one -> namesOf(one, one.getType())),
            namesOfFields(method.getDeclaringClass()));
    Stream<String> listed =
        Stream.ofNullable(method.getAnnotation(QueryParams.class))
            .flatMap(names -> Stream.of(names.value()));
    return new AcceptedInput(
        Stream.concat(injected, listed).sorted().toList(),
        method.isAnnotationPresent(FileBody.class)
            || Stream.of(method.getParameters()).anyMatch(AcceptedInput::isFromBody));
  }

  private static Stream<String> namesOf(AnnotatedElement element, Class<?> type) {
    return element.isAnnotationPresent(BeanParam.class)
        ? namesOfFields(type)
        : Stream.ofNullable(element.getAnnotation(QueryParam.class)).map(QueryParam::value);
  }

  private static Stream<String> namesOfFields(Class<?> type) {
    return Stream.of(type.getDeclaredFields()).flatMap(field -> namesOf(field, field.getType()));
  }

  private static boolean isFromBody(Parameter parameter) {
    return parameter.getAnnotations().length == 0 || parameter.isAnnotationPresent(FormParam.class);
  }

  /**
   * Checks the path and the query, both as they were sent.
   *
   * @param query null for none
   * @throws ProblemException 400 {@code invalid-parameter}, which names a matrix parameter or the
   *     first query parameter that is unknown, blank, repeated or not UTF-8
   */
  public void checkParameters(String path, String query) {
    if (path.contains(";")) {
      throw invalid(
          path.substring(path.indexOf(';')).split("/", 2)[0],
          "must not be in the path. Send a parameter in the query, and a semicolon as %3B.");
    }
    Set<String> seen = new HashSet<>();
    for (String pair : query == null ? new String[0] : query.split("&", -1)) {
      if (pair.isEmpty()) {
        continue;
      }
      String[] nameAndValue = pair.split("=", 2);
      String name = decode(nameAndValue[0], nameAndValue[0]);
      if (!queryNames.contains(name.replaceFirst("(?s)\\..*", "."))) {
        throw invalid(name, "is not a parameter of this operation, which takes " + names() + ".");
      }
      if (!seen.add(name)) {
        throw invalid(name, "must not be repeated.");
      }
      if (nameAndValue.length == 1 || decode(name, nameAndValue[1]).isBlank()) {
        throw invalid(name, "must not be empty.");
      }
    }
  }

  /**
   * Checks the body of a method that reads none. White space and an empty JSON object pass.
   *
   * @throws ProblemException 400 {@code malformed-request}; 422 {@code validation-failed}, which
   *     names the fields
   */
  public static void requireNoFields(byte[] body) {
    if (new String(body, UTF_8).isBlank()) {
      return;
    }
    RequestDocument document = RequestDocumentReader.optional(body);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
  }

  private String names() {
    return queryNames.isEmpty()
        ? "none"
        : queryNames.stream()
            .map(name -> name.endsWith(".") ? name + "KEY" : name)
            .collect(joining(", "));
  }

  private static String decode(String name, String encoded) {
    try {
      if (PathSyntax.isUtf8(encoded)) {
        return URLDecoder.decode(encoded, UTF_8);
      }
    } catch (IllegalArgumentException _) {
      // A malformed escape is rejected below.
    }
    throw invalid(name, "must be percent-encoded UTF-8.");
  }

  private static ProblemException invalid(String name, String reason) {
    String shown =
        name.length() > MAX_QUOTED_LENGTH ? name.substring(0, MAX_QUOTED_LENGTH) + "…" : name;
    return new ProblemException(CommonProblem.INVALID_PARAMETER, "'" + shown + "' " + reason);
  }
}
