package org.justonce.idempotency.documentation;

import static java.util.stream.Collectors.joining;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.justonce.http.KeyHeader;
import org.justonce.http.RequestBody;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.ResponseRecorder;
import org.justonce.idempotency.admission.KeyConflicts;
import org.justonce.idempotency.admission.WaitingCallers;
import org.justonce.idempotency.claim.Tombstones;
import org.justonce.idempotency.operation.OperationPolicies;
import org.justonce.idempotency.operation.OperationPolicy;
import org.justonce.idempotency.operation.OperationScanner;
import org.justonce.idempotency.replay.StoredHeaders;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.replay.StoredStatus;
import org.justonce.problem.HtmlPage;

/**
 * The published policy: what this server, as it is configured now, takes for a key, remembers and
 * answers.
 *
 * <p>Source: draft-ietf-httpapi-idempotency-key-header-07, sections 2.2 to 2.6, which ask a
 * resource to publish it.
 */
@WebServlet("/policy/idempotency")
public class PolicyPage extends HttpServlet {

  private static final long serialVersionUID = 1L;

  @Inject private transient OperationScanner found;
  @Inject private transient OperationPolicies operations;
  @Inject private transient KeyConflicts conflicts;
  @Inject private transient StoredHeaders storedHeaders;
  @Inject private transient KeyHeader keyHeader;
  @Inject private transient WaitingCallers waiting;
  @Inject private transient ResponseRecorder recorder;
  @Inject private transient Tombstones tombstones;
  @Inject private transient RequestBody requestBody;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    HtmlPage.write(
        response,
        "Idempotency policy",
        "<h2>Keys</h2>"
            + table(keys())
            + "<h2>Operations</h2>"
            + table(protectedOperations(request.getContextPath() + found.basePath()))
            + "<h2>Answers</h2>"
            + table(answers())
            + "<p>Each problem has <a href=\"%s/problems/\">a page</a>.</p>"
                .formatted(request.getContextPath()));
  }

  private Map<String, String> keys() {
    Map<String, String> rows = new LinkedHashMap<>();
    rows.put("Header", String.join(", ", keyHeader.names()) + " (the first one present is used)");
    rows.put(
        "Format",
        "1 to 255 visible ASCII characters without spaces, with quotes (RFC 8941) or without;"
            + " without quotes, no double quote, comma or semicolon; case-sensitive");
    rows.put("Scope", "the caller's tenant, or the caller alone if it has none");
    rows.put(
        "Fingerprint",
        "SHA-256 of method, path, query and body as received; one different byte makes it another"
            + " request. For a caller without tenant and principal, also of its credential headers");
    rows.put("Safe methods", "GET, HEAD and OPTIONS ignore the key");
    rows.put(
        "Largest request body", requestBody.maxBytes() + " bytes, before and after decompression");
    return rows;
  }

  private Map<String, String> protectedOperations(String base) {
    Map<String, String> rows = new TreeMap<>();
    found
        .operations()
        .forEach(
            (verbAndPath, operation) ->
                rows.put(verbAndPath.replaceFirst(" ", " " + base), describe(operation)));
    return rows;
  }

  private String describe(OperationPolicy operation) {
    String held =
        operation.hold() == Idempotent.Hold.LEASED
            ? "the key is leased for " + operations.lease(operation) + " while the operation runs"
            : "the operation's transaction holds the key";
    return "%s; answer stored for %s; %s"
        .formatted(
            operations.demandsKey(operation) ? "key required" : "key optional",
            operations.retention(operation),
            held);
  }

  private Map<String, String> answers() {
    Map<String, String> rows = new LinkedHashMap<>();
    // The order service serves this page too, and never stores these statuses.
    rows.put(
        "Stored and replayed",
        "every answer with a status below 500, except "
            + StoredStatus.NOT_STORED.stream().sorted().map(String::valueOf).collect(joining(", "))
            + " (an application with the library also stores these if the operation has written)"
            + "; with its body and the headers "
            + String.join(", ", storedHeaders.names())
            + "; a replay has the header "
            + StoredResponse.REPLAYED
            + ": true");
    // See ShownOnce: its JSON field "shown" says whether the secret was shown before.
    rows.put(
        "Secrets",
        "a new secret is shown only in the first answer (shown: false); a replay has null instead"
            + " (shown: true)");
    rows.put(
        "Not stored; the key can be used again",
        "every other status, and every request refused before the operation runs: unknown path or"
            + " method, unreadable or too large body, invalid key");
    rows.put(
        "Largest answer",
        recorder.maxResponseBytes() + " bytes; a larger one is rolled back and answered with 500");
    rows.put("Same key, different request", conflicts.reusedStatus() + " idempotency-key-reused");
    rows.put(
        "Same key and request while the first is still running",
        "409 idempotency-request-in-progress with Retry-After. With Prefer: wait=N, the server"
            + " first waits up to N seconds for the answer (at most "
            + waiting.maxWait()
            + ", for up to "
            + waiting.maxWaiting()
            + " callers per node)");
    rows.put(
        "Same key after its answer has expired",
        tombstones
            .lifetime()
            .map(
                lifetime -> "410 idempotency-key-expired for " + lifetime + ", then the key is new")
            .orElse("the key is new, and the request runs again"));
    rows.put("The server cannot check keys", "503 idempotency-unavailable");
    rows.put(
        "The database connection was lost during the commit",
        "503 outcome-unknown: retry with the same key");
    rows.put("Could not get a lock in time", "503 busy");
    rows.put("Too many requests are running", "503 overloaded");
    return rows;
  }

  private static String table(Map<String, String> rows) {
    StringBuilder table = new StringBuilder("<table>");
    rows.forEach(
        (name, value) ->
            table.append(
                "<tr><th scope=\"row\">%s</th><td>%s</td></tr>"
                    .formatted(HtmlPage.escape(name), HtmlPage.escape(value))));
    return table.append("</table>").toString();
  }
}
