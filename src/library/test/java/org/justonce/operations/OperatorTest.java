package org.justonce.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.core.SecurityContext;
import java.lang.reflect.Method;
import java.security.Principal;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.Proxies;
import org.justonce.platform.ProblemException;

/** Tests that no operation of {@link JustonceOperations} is open, whatever the server checks. */
class OperatorTest {

  @RolesAllowed("ops")
  private static class Guarded extends JustonceOperations {}

  /** As a container's subclass of a bean. */
  private static final class Proxied extends Guarded {}

  @PermitAll
  private static final class Unguarded extends JustonceOperations {}

  private static SecurityContext caller(String name, String role) {
    Principal principal = name == null ? null : () -> name;
    return Proxies.of(
        SecurityContext.class,
        (_, method, arguments) ->
            method.getName().equals("isUserInRole") ? arguments[0].equals(role) : principal);
  }

  private static void assertEachOperationIsForbidden(
      JustonceOperations resource, SecurityContext caller) {
    List<Method> operations =
        Stream.of(JustonceOperations.class.getMethods())
            .filter(
                method ->
                    Stream.of(method.getAnnotations())
                        .anyMatch(
                            one -> one.annotationType().isAnnotationPresent(HttpMethod.class)))
            .toList();
    assertThat(operations).hasSizeGreaterThan(10);
    for (Method operation : operations) {
      Object[] arguments = new Object[operation.getParameterCount()];
      arguments[0] = caller;
      assertThatThrownBy(() -> operation.invoke(resource, arguments), operation.getName())
          .cause()
          .hasMessage("forbidden");
    }
  }

  @Test
  void onlyALoggedInCallerWithTheClasssRoleIsAnOperator() {
    assertEachOperationIsForbidden(new Guarded(), caller("ann", "sales"));
    assertEachOperationIsForbidden(new Guarded(), caller(null, "ops"));
    assertThat(Operator.of(caller("ann", "ops"), Proxied.class).name()).isEqualTo("ann");
  }

  @Test
  void aResourceThatNamesNoRoleIsClosedToEverybody() {
    assertEachOperationIsForbidden(new Unguarded(), caller("ann", "ops"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                           | {"reason":"a"}       | unsupported-media-type
          text/plain       | {"reason":"a"}       | unsupported-media-type
          application/json | reason               | malformed-request
          application/json | {"reason":" "}       | validation-failed
          application/json | {"reason":1}         | validation-failed
          application/json | {"reason":"a","b":1} | validation-failed
          """)
  void aChangeNeedsAReasonAsJson(String type, String body, String problem) {
    assertThatThrownBy(() -> new Operator("ann").change(type, body.getBytes(UTF_8)))
        .isInstanceOf(ProblemException.class)
        .hasMessage(problem);
  }
}
