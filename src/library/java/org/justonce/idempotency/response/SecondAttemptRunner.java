package org.justonce.idempotency.response;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.justonce.container.NodeSingleton;
import org.justonce.http.SecondAttempt;
import org.justonce.idempotency.replay.StoredHeaders;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.replay.StoredStatus;
import org.justonce.platform.Database;
import org.justonce.platform.EffectCheck;
import org.justonce.platform.FailureAnswer;
import org.justonce.platform.KeyAction;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/**
 * Runs a request's {@link SecondAttempt}. The server is already writing the first response then, so
 * this class does the work of its exception mapper and body writers.
 */
@NodeSingleton
public class SecondAttemptRunner {

  private static final Log LOG = Log.of(SecondAttemptRunner.class);

  @Inject private StoredHeaders storedHeaders;
  @Inject private Database database;
  @Inject private EffectCheck effect;

  /**
   * Runs the operation in the current transaction, and returns the response to store.
   *
   * @throws ProblemException for a response that is not stored, such as 503 {@code busy}
   */
  public StoredResponse run(HttpServletRequest request) {
    Response response = responseTo(request);
    List<StoredResponse.Header> headers = storedHeaders.of(response.getStringHeaders());
    if (!(response.getEntity() instanceof Problem problem)) {
      byte[] json = response.getEntity().toString().getBytes(StandardCharsets.UTF_8);
      return new StoredResponse(response.getStatus(), headers, json);
    }
    if (!StoredStatus.isStored(problem.status())) {
      throw new ProblemException(problem);
    }
    byte[] body = problem.withKeyAction(KeyAction.ROTATE).toBytes(request.getContextPath());
    return new StoredResponse(problem.status(), headers, body);
  }

  private Response responseTo(HttpServletRequest request) {
    try {
      return SecondAttempt.of(request).orElseThrow().run();
    } catch (RuntimeException e) {
      Response failure = new FailureAnswer(request, database, effect, LOG).to(e);
      throw failure.getEntity() instanceof Problem problem ? new ProblemException(problem) : e;
    }
  }
}
