package org.justonce.operations;

import jakarta.annotation.security.RolesAllowed;
import jakarta.json.JsonObject;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.FieldError;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.text.StrictJson;

/** A caller of {@link JustonceOperations} who has the role that the host demands. */
record Operator(String name) {

  private static final Log LOG = Log.of(JustonceOperations.class);

  /**
   * Checks the role here, because servers differ in whether they apply a class's {@link
   * RolesAllowed} to inherited methods, and WildFly ignores it by default.
   *
   * @throws ProblemException 403, also when the resource names no role
   */
  static Operator of(SecurityContext caller, Class<?> resource) {
    // The container's subclass does not inherit the annotation.
    List<String> roles =
        Stream.<Class<?>>iterate(resource, Objects::nonNull, Class::getSuperclass)
            .map(type -> type.getAnnotation(RolesAllowed.class))
            .filter(Objects::nonNull)
            .findFirst()
            .map(allowed -> List.of(allowed.value()))
            .orElse(List.of());
    if (roles.isEmpty()) {
      throw new ProblemException(
          CommonProblem.FORBIDDEN,
          "Nobody may call this resource until its class has @RolesAllowed.");
    }
    if (!CallerTenant.isNamed(caller.getUserPrincipal())) {
      throw new ProblemException(
          CommonProblem.FORBIDDEN,
          "The server has not logged the caller in. Send credentials with the request, or log in first.");
    }
    if (roles.stream().noneMatch(caller::isUserInRole)) {
      throw new ProblemException(CommonProblem.FORBIDDEN, "The caller lacks the operators' role.");
    }
    return new Operator(caller.getUserPrincipal().getName());
  }

  /** An operator's request for a change, with the reason that the log keeps. */
  record Change(Operator operator, String reason) {

    /** Logs what has come of it, and returns that. */
    <T> T logged(String action, String target, T outcome) {
      LOG.info(
          "Operator %s has asked to %s %s: %s. Reason: %s"
              .formatted(operator.name(), action, target, outcome, reason));
      return outcome;
    }
  }

  /**
   * Reads the body {@code {"reason":"…"}}. Its type is checked here too, since a browser lets any
   * other site send a request without one.
   *
   * @throws ProblemException 400, 415 or 422
   */
  Change change(String contentType, byte[] body) {
    if (contentType == null
        || !contentType.toLowerCase(Locale.ROOT).startsWith("application/json")) {
      throw new ProblemException(CommonProblem.UNSUPPORTED_MEDIA_TYPE, "Send application/json.");
    }
    JsonObject fields;
    try {
      fields = StrictJson.object(body == null ? new byte[0] : body);
    } catch (StrictJson.Malformed e) {
      throw new ProblemException(CommonProblem.MALFORMED_REQUEST, e.getMessage());
    }
    String reason = fields.getString("reason", "");
    if (reason.isBlank() || !fields.keySet().equals(Set.of("reason"))) {
      throw new ProblemException(
          Problem.validation(
              List.of(
                  new FieldError(
                      "reason",
                      "required",
                      "must be a string that is not blank, and the only field"))));
    }
    return new Change(this, reason);
  }
}
