package org.justonce.http;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/**
 * A request whose form, if it carries one, can be had as a body and as parameters. A container's
 * own request gives one of them: a body that was read leaves no parameters to a JAX-RS
 * implementation that asks the container for them, and a parameter that was asked for leaves no
 * body.
 *
 * <p>Parameters of a form throw 400 {@code invalid-parameter} when the form is not percent-encoded,
 * 415 when its charset is unknown. While the body cannot be read, the query's parameters are the
 * only ones.
 */
public final class FormRequest extends HttpServletRequestWrapper {

  /** A % without two ASCII hex digits. {@code URLDecoder} would accept {@code %+1}, for example. */
  private static final Pattern NO_ESCAPE = Pattern.compile("%(?![0-9A-Fa-f]{2})");

  /**
   * Each reader usually gets a new stream, so that a filter and the operation both see the whole
   * body. But Jersey asks for the stream again before each read, and would never reach its end.
   */
  private static final boolean IS_ASKED_FOR_EACH_READ = hasJersey();

  private final boolean form;
  private final int maxBytes;

  /** What readers get: the body as it was sent, or as it was passed in; null until it is read. */
  private byte[] received;

  private IOException failure;

  /** The body without its {@code Content-Encoding}, still percent-encoded; null until it is set. */
  private byte[] decompressed;

  private Body body;
  private Map<String, String[]> parameters;

  /**
   * @param maxBytes of a form at most one byte more than this is read
   */
  public FormRequest(HttpServletRequest request, int maxBytes) {
    super(request);
    this.form = isForm(request.getContentType());
    this.maxBytes = maxBytes;
    BodyState.of(request).form = this;
  }

  /**
   * Serves a body that has been read already, and its parameters if it is a form. {@link
   * RereadableRequest} delegates to it.
   */
  FormRequest(HttpServletRequest request, byte[] decompressed) {
    this(request, decompressed.length);
    this.received = decompressed;
    this.decompressed = decompressed;
  }

  /**
   * The form that the server has consumed because a filter has asked for a parameter, encoded anew;
   * else no bytes.
   */
  static byte[] consumedOf(HttpServletRequest request) {
    if (!isForm(request.getContentType()) || BodyState.of(request).form != null) {
      return new byte[0];
    }
    Map<String, List<String>> ofQuery = new HashMap<>();
    addPairs(Objects.toString(request.getQueryString(), ""), StandardCharsets.UTF_8, ofQuery);
    Charset charset = charsetOf(request);
    StringJoiner pairs = new StringJoiner("&");
    new TreeMap<>(request.getParameterMap())
        .forEach(
            (name, values) -> {
              List<String> ofForm = new ArrayList<>(List.of(values));
              ofQuery.getOrDefault(name, List.of()).forEach(ofForm::remove);
              ofForm.forEach(
                  value ->
                      pairs.add(
                          URLEncoder.encode(name, charset)
                              + "="
                              + URLEncoder.encode(value, charset)));
            });
    return pairs.toString().getBytes(StandardCharsets.US_ASCII);
  }

  private static boolean hasJersey() {
    try {
      Class.forName(
          "org.glassfish.jersey.servlet.ServletContainer",
          false,
          FormRequest.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  private static boolean isForm(String type) {
    return type != null
        && type.split(";", 2)[0].strip().equalsIgnoreCase(MediaType.APPLICATION_FORM_URLENCODED);
  }

  /**
   * Hands the body that {@link RequestBody} has read and decompressed to the request's wrappers.
   * There may be two: this class, if the host has declared {@code FormFilter}, and a {@link
   * RereadableRequest}. The operation gets the outer one, and a filter may hold the inner one.
   */
  static void takeParametersFrom(byte[] decompressed, HttpServletRequest request) {
    BodyState state = BodyState.of(request);
    if (state.form != null) {
      state.form.decompressed = decompressed;
      state.form.parameters = null;
    }
    if (state.rereadableRequest != null) {
      state.rereadableRequest.setBody(decompressed);
    }
  }

  private byte[] received() throws IOException {
    if (failure != null) {
      throw failure;
    }
    if (received == null) {
      try {
        received = RequestBody.readJustBeyond(super.getInputStream(), maxBytes);
      } catch (IOException e) {
        failure = e;
        throw e;
      }
    }
    return received;
  }

  private byte[] pairs() {
    if (decompressed != null) {
      return decompressed;
    }
    try {
      return getHeader(HttpHeaders.CONTENT_ENCODING) == null ? received() : new byte[0];
    } catch (IOException e) {
      return new byte[0];
    }
  }

  @Override
  public ServletInputStream getInputStream() throws IOException {
    if (!form && received == null) {
      return super.getInputStream();
    }

    if (!IS_ASKED_FOR_EACH_READ || body == null || body.hasEnded) {
      body = new Body();
    }
    return body;
  }

  @Override
  public BufferedReader getReader() throws IOException {
    return form || received != null
        ? new BufferedReader(new InputStreamReader(new Body(), charset()))
        : super.getReader();
  }

  @Override
  public Map<String, String[]> getParameterMap() {
    if (!form) {
      return super.getParameterMap();
    }
    if (parameters == null) {
      Map<String, List<String>> values = new LinkedHashMap<>();
      if (getQueryString() != null) {
        addPairs(getQueryString(), StandardCharsets.UTF_8, values);
      }
      addPairs(new String(pairs(), charset()), charset(), values);
      parameters = asParameters(values);
    }
    return parameters;
  }

  static Map<String, String[]> asParameters(Map<String, List<String>> values) {
    Map<String, String[]> arrays = new LinkedHashMap<>();
    values.forEach((name, list) -> arrays.put(name, list.toArray(String[]::new)));
    return Collections.unmodifiableMap(arrays);
  }

  @Override
  public String getParameter(String name) {
    String[] values = getParameterValues(name);
    return values == null ? null : values[0];
  }

  @Override
  public String[] getParameterValues(String name) {
    return getParameterMap().get(name);
  }

  @Override
  public Enumeration<String> getParameterNames() {
    return Collections.enumeration(getParameterMap().keySet());
  }

  /**
   * Reads a form, or a query.
   *
   * @param values takes each name with its values, in their order
   */
  static void addPairs(String encoded, Charset charset, Map<String, List<String>> values) {
    if (NO_ESCAPE.matcher(encoded).find()) {
      throw new ProblemException(
          CommonProblem.INVALID_PARAMETER, "The form is not correctly percent-encoded.");
    }
    for (String pair : encoded.split("&")) {
      if (!pair.isEmpty()) {
        String[] sides = pair.split("=", 2);
        values
            .computeIfAbsent(URLDecoder.decode(sides[0], charset), name -> new ArrayList<>())
            .add(sides.length == 1 ? "" : URLDecoder.decode(sides[1], charset));
      }
    }
  }

  private Charset charset() {
    return charsetOf(this);
  }

  static Charset charsetOf(HttpServletRequest request) {
    String name = request.getCharacterEncoding();
    try {
      return name == null ? StandardCharsets.UTF_8 : Charset.forName(name);
    } catch (IllegalArgumentException e) {
      throw new ProblemException(
          CommonProblem.UNSUPPORTED_MEDIA_TYPE, "The form's charset is not supported.");
    }
  }

  /** The bytes as received, from the start for each reader. */
  private final class Body extends ServletInputStream {
    private ByteArrayInputStream bytes;
    private boolean hasEnded;

    private ByteArrayInputStream bytes() throws IOException {
      if (bytes == null) {
        bytes = new ByteArrayInputStream(received());
      }
      return bytes;
    }

    @Override
    public int read() throws IOException {
      return noted(bytes().read());
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      return length == 0 ? 0 : noted(bytes().read(into, offset, length));
    }

    private int noted(int read) {
      hasEnded = read < 0;
      return read;
    }

    @Override
    public boolean isFinished() {
      return bytes != null && bytes.available() == 0;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void setReadListener(ReadListener listener) {
      throw new IllegalStateException("a form is not read asynchronously");
    }
  }
}
