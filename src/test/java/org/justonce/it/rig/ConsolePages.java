package org.justonce.it.rig;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The console without a browser: what its pages hold, and what is sent to them. */
public final class ConsolePages {

  public static final String SESSION = "justonce-console";
  private static final String VIEW = "jakarta.faces.ViewState";
  private static final Pattern NONCE = Pattern.compile("csp\\.init\\('([^']+)'\\)");
  private static final Pattern COOKIE = Pattern.compile(SESSION + "=([^;]+)");
  private static final Pattern DIALOG_FIELD =
      Pattern.compile(" name=\"([^\"]+)\"(?: value=\"([^\"]*)\")?");

  private final Site site;
  private String session;

  private ConsolePages(Site site) {
    this.site = site;
  }

  /** What the login answers to a key, without a session before. */
  public static Answer login(Site site, String apiKey) {
    return login(site, apiKey, "");
  }

  /** As {@link #login(Site, String)}, after the login has asked for a session for a page. */
  public static Answer login(Site site, String apiKey, String page) {
    ConsolePages pages = new ConsolePages(site);
    String login = pages.open("login.xhtml").text();
    return pages
        .sending(
            "login.xhtml",
            "form",
            view(login),
            Map.of(
                "form:key",
                apiKey,
                "form:login",
                "",
                "page",
                page,
                "primefaces.nonce",
                nonce(login)))
        .send();
  }

  /** With a session of the operator whose key it is. */
  public static ConsolePages of(Site site, String apiKey) {
    ConsolePages pages = new ConsolePages(site);
    Answer answer = login(site, apiKey);
    if (answer.status() != 302) {
      throw new IllegalStateException(answer.text());
    }
    pages.remember(answer);
    return pages;
  }

  public Answer open(String page) {
    Answer answer = call("GET", page, null).send();
    remember(answer);
    return answer;
  }

  /** Fetches a file that takes long to write. */
  public byte[] download(String page, Duration longest) {
    return call("GET", page, null).waitingUpTo(longest).send().assertStatus(200).body();
  }

  private Call call(String method, String page, byte[] body) {
    Call call = site.as(null).call(method, "/admin/" + page, body);
    return session == null ? call : call.header("Cookie", SESSION + "=" + session);
  }

  private void remember(Answer answer) {
    for (String cookie : answer.headers("Set-Cookie")) {
      Matcher found = COOKIE.matcher(cookie);
      if (found.find()) {
        session = found.group(1);
      }
    }
  }

  /** By which the session knows the page again. */
  public static String view(String page) {
    return field(page, VIEW);
  }

  /** By which a page may be shown again in answer to its own form; scripts put it there. */
  public static String nonce(String page) {
    Matcher found = NONCE.matcher(page);
    if (!found.find()) {
      throw new IllegalStateException(page);
    }
    return found.group(1);
  }

  /** The value of a hidden field. */
  public static String field(String page, String name) {
    Matcher found =
        Pattern.compile("name=\"" + Pattern.quote(name) + "\"[^>]*value=\"([^\"]+)\"")
            .matcher(page);
    if (!found.find()) {
      throw new IllegalStateException(page);
    }
    return found.group(1);
  }

  /**
   * A form of a page that is sent.
   *
   * @param view null for none
   */
  public Call sending(String page, String form, String view, Map<String, String> fields) {
    Map<String, String> all = new LinkedHashMap<>(fields);
    // by which MyFaces and Mojarra know that it was sent
    all.put(form + "_SUBMIT", "1");
    all.put(form, form);
    if (view != null) {
      all.put(VIEW, view);
    }
    return posting(page, all);
  }

  private Call posting(String page, Map<String, String> fields) {
    String body =
        fields.entrySet().stream()
            .map(field -> encode(field.getKey()) + "=" + encode(field.getValue()))
            .collect(Collectors.joining("&"));
    return call("POST", page, body.getBytes(StandardCharsets.UTF_8))
        .header("Content-Type", "application/x-www-form-urlencoded");
  }

  /** As {@link #submitOnce}, and confirms the plan if the response shows one. */
  public Answer submit(String page, String form, String button, Map<String, String> fields) {
    Answer response = submitOnce(page, form, button, fields);
    return response.text().contains("<dialog") ? confirming(page, response).send() : response;
  }

  /** Prepares the request that confirms the plan in the response's dialog. */
  public Call confirming(String page, Answer withPlan) {
    String html = withPlan.text();
    Map<String, String> fields = new LinkedHashMap<>();
    DIALOG_FIELD
        .matcher(html.substring(html.indexOf("<dialog"), html.indexOf("</dialog>")))
        .results()
        .forEach(
            field -> fields.put(field.group(1), unescape(Objects.toString(field.group(2), ""))));
    return posting(page, fields);
  }

  private static String unescape(String attribute) {
    return Pattern.compile("&#([0-9]+);")
        .matcher(attribute)
        .replaceAll(
            code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1)))))
        .replace("&quot;", "\"")
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&amp;", "&");
  }

  /** Opens the page and sends one of its forms by one of its buttons. */
  public Answer submitOnce(String page, String form, String button, Map<String, String> fields) {
    String shown = open(page).text();
    Map<String, String> all = new LinkedHashMap<>(fields);
    Pattern.compile(
            "<input[^>]* type=\"hidden\"[^>]* name=\"(" + form + ":\\w+)\" value=\"([^\"]*)\"")
        .matcher(shown)
        .results()
        .forEach(hidden -> all.putIfAbsent(hidden.group(1), hidden.group(2)));
    all.put(form + ":" + button, "");
    all.put("primefaces.nonce", nonce(shown));
    return sending(page, form, view(shown), all).send();
  }

  /** The words of a page below its menu, without markup, with single blanks. */
  public String read(String page) {
    Answer answer = open(page);
    if (answer.status() != 200) {
      throw new IllegalStateException(page + ": " + answer.status() + " " + answer.text());
    }
    String text = answer.text();
    return text.substring(text.indexOf("<main"), text.indexOf("</main>"))
        .replaceAll("(?s)<script.*?</script>|<[^>]*>", " ")
        .replaceAll("\\s+", " ");
  }

  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
