package org.justonce.console.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The address of a page of the console, relative to the others. The bean is that of the page that
 * is shown, from which its links to itself are made.
 */
@Named("address")
@RequestScoped
public class Address {

  @Inject private PageTrail trail;

  /** Of the page with one parameter; pages are named without their extension. */
  public String to(String page, String name, Object value) {
    return of(page, name, value);
  }

  /** Of a list with a parameter, narrowed to a tenant. */
  public String withTenant(String list, String tenant) {
    return list + "&" + pair("tenant", tenant);
  }

  public static String of(String page, String name, Object value) {
    return page + ".xhtml?" + pair(name, value);
  }

  public static String pair(String name, Object value) {
    return name + "=" + URLEncoder.encode(String.valueOf(value), StandardCharsets.UTF_8);
  }

  /** Its name, without parameters. */
  public String getPage() {
    String view = FacesContext.getCurrentInstance().getViewRoot().getViewId();
    return view.substring(view.lastIndexOf('/') + 1);
  }

  /** With its parameters. */
  public String getSelf() {
    return join(without(Set.of()));
  }

  /** Whether it has parameters that narrow a list. */
  public boolean isFiltered() {
    return without(Set.of("after", "sort", "id", "queue")).findAny().isPresent();
  }

  /** Of another page of its list; of the first for null or an empty text. */
  public String behind(String cursor) {
    return join(
        Stream.concat(
            without(Set.of("after")), Stream.of(pair("after", Objects.toString(cursor, "")))));
  }

  /** Of the page of its list that follows this one, from which {@link #getPrevious} leads back. */
  public String next(String cursor) {
    trail.add(current(), behind(cursor));
    return behind(cursor);
  }

  /** Of the page before this one in its list; null if that is not known. */
  public String getPrevious() {
    return trail.before(current());
  }

  private String current() {
    return behind(ConsolePage.request().getParameter("after"));
  }

  /** Of all that its filter finds, as a file: {@code csv} or {@code xlsx}. */
  public String asFile(String format) {
    return join(
        Stream.concat(
            without(Set.of("after", "sort", "format")), Stream.of(pair("format", format))));
  }

  /** With other days. */
  public String days(LocalDate from, LocalDate to) {
    return join(Stream.concat(withoutTime(), Stream.of(pair("from", from), pair("to", to))));
  }

  /** With the last 24 hours in place of days. */
  public String getLastHours() {
    return join(Stream.concat(withoutTime(), Stream.of(pair("hours", 24))));
  }

  /** Whether the form with this id is what was sent; Faces says so by one of two parameters. */
  public boolean isSent(String form) {
    HttpServletRequest request = ConsolePage.request();
    return ConsolePage.isPostback()
        && (request.getParameter(form + "_SUBMIT") != null || request.getParameter(form) != null);
  }

  /** Whether the line of a list with this name was ticked when its form was sent. */
  public boolean isChosen(String name) {
    return ConsolePage.chosen().contains(name);
  }

  private static Stream<String> withoutTime() {
    return without(Set.of("after", "from", "to", "hours"));
  }

  /** As they were sent, but those that are empty. */
  private static Stream<String> without(Set<String> names) {
    return Stream.of(Objects.toString(ConsolePage.request().getQueryString(), "").split("&", -1))
        .filter(
            pair ->
                pair.contains("=")
                    && pair.indexOf('=') < pair.length() - 1
                    && !names.contains(pair.substring(0, pair.indexOf('='))));
  }

  private String join(Stream<String> pairs) {
    String query = pairs.filter(pair -> !pair.equals("after=")).collect(Collectors.joining("&"));
    return query.isEmpty() ? getPage() : getPage() + "?" + query;
  }
}
