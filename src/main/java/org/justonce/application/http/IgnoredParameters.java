package org.justonce.application.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.QueryParam;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists in a response header the query parameters that a resource method does not declare, so that
 * a client notices a misspelt filter. A method declares parameters by {@link QueryParam}, also on
 * the fields of a {@link BeanParam}. A name that ends with a dot stands for all that begin with it.
 */
@ApplicationScoped
public class IgnoredParameters {

  private static final String HEADER = "Justonce-Ignored-Parameters";

  /** Proxies reject responses with long headers. */
  private static final int MAX_LENGTH = 500;

  private final Map<Method, Set<String>> namesByMethod = new ConcurrentHashMap<>();

  /** Sets the header if the method ignores any of the given URL-decoded parameter names. */
  public void report(Method method, Set<String> sentNames, HttpServletResponse response) {
    Set<String> ignored = new TreeSet<>(sentNames);
    Set<String> declared = namesByMethod.computeIfAbsent(method, IgnoredParameters::declaredBy);
    ignored.removeIf(name -> declared.contains(name.replaceFirst("(?s)\\..*", ".")));
    ignored.remove("");
    if (!ignored.isEmpty()) {
      response.setHeader(HEADER, headerValue(ignored));
    }
  }

  private static Set<String> declaredBy(Method method) {
    return Stream.of(method.getParameters())
        .flatMap(parameter -> names(parameter, parameter.getType()))
        .collect(Collectors.toSet());
  }

  private static Stream<String> names(AnnotatedElement element, Class<?> type) {
    return element.isAnnotationPresent(BeanParam.class)
        ? Stream.of(type.getDeclaredFields()).flatMap(field -> names(field, field.getType()))
        : Stream.ofNullable(element.getAnnotation(QueryParam.class)).map(QueryParam::value);
  }

  private static String headerValue(Set<String> names) {
    StringJoiner list = new StringJoiner(", ");
    boolean isTruncated = false;
    for (String name : names) {
      String encoded = URLEncoder.encode(name, UTF_8).replace("+", "%20");
      if (list.length() + encoded.length() <= MAX_LENGTH) {
        list.add(encoded);
      } else {
        isTruncated = true;
      }
    }
    return (isTruncated ? list.add("(more)") : list).toString();
  }
}
