package org.justonce.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.Proxies;
import org.justonce.log.CallContext;
import org.justonce.platform.RequestContextFilter;
import org.justonce.text.Sha256;

class RequestContextTest {

  private static final String ID = "X-Request-ID";
  private static final String OWN = "[0-9a-f]{16}";

  private final Map<String, List<String>> sent = new HashMap<>();
  private final Map<Object, Object> attributes = new HashMap<>();
  private final Map<String, String> answered = new HashMap<>();

  private final HttpServletRequest request =
      Proxies.of(
          HttpServletRequest.class,
          (proxy, method, arguments) ->
              switch (method.getName()) {
                case "setAttribute" -> attributes.put(arguments[0], arguments[1]);
                case "getAttribute" -> attributes.get(arguments[0]);
                case "getHeaders" ->
                    Collections.enumeration(sent.getOrDefault(arguments[0], List.of()));
                default -> throw new UnsupportedOperationException(method.getName());
              });

  private final HttpServletResponse response =
      Proxies.of(
          HttpServletResponse.class,
          (proxy, method, arguments) -> {
            switch (method.getName()) {
              case "setHeader" -> answered.put((String) arguments[0], (String) arguments[1]);
              case "reset" -> answered.clear();
              default -> throw new UnsupportedOperationException(method.getName());
            }
            return null;
          });

  private static KeyHeader keysIn(String... names) {
    return new KeyHeader(List.of(names));
  }

  private CallContext context() {
    return RequestContext.of(request, response, keysIn("Idempotency-Key"));
  }

  private void filter(FilterChain chain) throws IOException, ServletException {
    new RequestContextFilter(keysIn("Idempotency-Key")).doFilter(request, response, chain);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1",
        "8e03978e-40d5-43e8-bc93-6894a57f9324",
        "C1A2:1B3D:42/a_b~c.d@e-f",
      })
  void aWellFormedIdIsTakenAndAnswered(String id) {
    sent.put(ID, List.of(id));
    assertThat(context().requestId()).isEqualTo(id);
    assertThat(answered).containsEntry(ID, id);
  }

  @Test
  void theLongestIdIsTakenAndNoLongerOne() {
    sent.put(ID, List.of("x".repeat(128)));
    assertThat(context().requestId()).hasSize(128);
    attributes.clear();
    sent.put(ID, List.of("x".repeat(129)));
    assertThat(context().requestId()).matches(OWN);
  }

  @Test
  void withoutAnIdOrWithTwoOneIsMade() {
    assertThat(context().requestId()).matches(OWN);
    attributes.clear();
    sent.put(ID, List.of("a", "a"));
    assertThat(context().requestId()).matches(OWN);
    assertThat(answered.get(ID)).matches(OWN);
  }

  /** Wherever it stands. */
  @RepeatedTest(200)
  void oneCharacterOfAnotherKindIsEnoughToRefuseAnId(RepetitionInfo repetition) {
    Random random = new Random(repetition.getCurrentRepetition());
    String others = " \t\r\n\0[]=%\"'\\,;+?#&{}<>|^`()!$*\u007f\u0085\u00e9\u2028\u202e\ud83d";
    StringBuilder id = new StringBuilder("x".repeat(random.nextInt(100)));
    id.insert(random.nextInt(id.length() + 1), others.charAt(random.nextInt(others.length())));
    sent.put(ID, List.of(id.toString()));
    assertThat(context().requestId()).matches(OWN);
  }

  @Test
  void theTraceOfTheHeadersGoesOn() {
    String trace = "0af7651916cd43dd8448eb211c80319c";
    sent.put("traceparent", List.of("00-" + trace + "-b7ad6b7169203331-01"));
    sent.put("tracestate", List.of("a=1", "b=2"));
    assertThat(context().trace().traceId()).isEqualTo(trace);
    assertThat(context().trace().state()).isEqualTo("a=1,b=2");
    attributes.clear();
    sent.put("traceparent", Collections.nCopies(2, sent.get("traceparent").get(0)));
    assertThat(context().trace().traceId()).isNotEqualTo(trace);
  }

  @Test
  void anIdThatMayBeAKeyIsHashedInTheLogWhateverItsCase() {
    sent.put(ID, List.of("secret-1"));
    List<String> fields = new ArrayList<>();
    RequestContext.of(request, response, keysIn("Idempotency-Key", "x-request-id"))
        .run(() -> fields.add(CallContext.fields()));
    assertThat(fields)
        .singleElement()
        .asString()
        .startsWith("request=" + Sha256.hex("secret-1").substring(0, 16) + " ");
    assertThat(answered).containsEntry(ID, "secret-1");
  }

  @Test
  void theThreadHasTheContextUntilTheEndOfTheRequestHoweverItEnds()
      throws IOException, ServletException {
    List<String> fields = new ArrayList<>();
    filter((req, res) -> fields.add(CallContext.fields()));
    assertThat(fields.get(0)).startsWith("request=" + answered.get(ID) + " ");
    assertThat(CallContext.fields()).isEmpty();
    assertThatThrownBy(
            () ->
                filter(
                    (req, res) -> {
                      throw new ServletException("as expected");
                    }))
        .hasMessage("as expected");
    assertThat(CallContext.fields()).isEmpty();
  }

  @Test
  void anErrorPageOfTheRequestHasItsContextAndLeavesItToTheRest()
      throws IOException, ServletException {
    List<String> fields = new ArrayList<>();
    filter(
        (req, res) -> {
          fields.add(CallContext.fields());
          filter((again, page) -> fields.add(CallContext.fields()));
          fields.add(CallContext.fields());
        });
    assertThat(fields).hasSize(3).containsOnly(fields.get(0));
  }

  @Test
  void anAnswerThatIsBegunAnewKeepsWhatAllAnswersHave() throws IOException, ServletException {
    filter(
        (req, res) -> {
          answered.put("ETag", "1");
          ((HttpServletResponse) res).reset();
        });
    assertThat(answered).containsOnlyKeys(ID, "X-Content-Type-Options");
    assertThat(answered.get(ID)).matches(OWN);
  }
}
