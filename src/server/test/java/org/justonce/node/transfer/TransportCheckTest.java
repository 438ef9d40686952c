package org.justonce.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the check against a release of Open Liberty whose internals have changed. */
class TransportCheckTest {

  /** Has the members of all the server's classes that the check looks for. */
  public abstract static class Internals {
    Object muxLink;
    Object message;
    int parseIndex;
    int eohPosition;
    Internals[] parseBuffers;

    public static List<Object> getInstance() {
      return List.of();
    }

    public abstract Object getIRequest();

    public abstract Object getHttpInboundConnection();

    public abstract Internals getHttpInboundLink2();

    public abstract Object getDeviceLink();

    public abstract Object getVirtualConnection();

    public abstract void close(Object connection, Exception cause);

    public abstract Internals getSocketIOChannel();

    public abstract Socket getSocket();

    public abstract Object getWrappedByteBufferNonSafe();
  }

  /** Its endpoint no longer says which transport it uses. */
  public interface OtherEndpoints {
    static List<Object> getInstance() {
      return List.of(new Object());
    }
  }

  private static List<String> warningsIfReplaced(String simpleName, Class<?> replacement) {
    return TransportCheck.warnings(
        (bundle, name) -> name.endsWith("." + simpleName) ? replacement : Internals.class);
  }

  @Test
  void knownInternalsCauseNoWarning() {
    assertThat(TransportCheck.warnings((bundle, name) -> Internals.class)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "HttpEndpointList, getInstance",
    "SRTServletRequest, getIRequest",
    "IRequestImpl, getHttpInboundConnection",
    "HttpDispatcherLink, getHttpInboundLink2",
    "H2HttpInboundLinkWrap, muxLink",
    "HttpRequestImpl, message",
    "HttpRequestMessageImpl, parseIndex",
    "TCPConnLink, getSocketIOChannel"
  })
  void aMissingMemberIsNamedWithItsConsequenceAndRemedy(String className, String member) {
    assertThat(warningsIfReplaced(className, Object.class))
        .singleElement()
        .asString()
        .contains(member, "Streamed responses may hang", "install.md");
  }

  @Test
  void anEndpointWhoseTransportIsUnknownCausesAWarning() {
    assertThat(warningsIfReplaced("HttpEndpointList", OtherEndpoints.class))
        .singleElement()
        .asString()
        .contains("does not know the HTTP transport", "useNetty");
  }
}
