package org.justonce.console.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds relative URLs of console pages, including variations of the current page's URL. */
@Named("address")
@RequestScoped
public class PageUrls {

  @Inject private PageTrail previousPages;

  /** Returns {@code page.xhtml?name=value}. EL calls this instead of the static {@link #of}. */
  public String to(String page, String name, Object value) {
    return of(page, name, value);
  }

  /** Adds a tenant filter to a URL that already has a query string. */
  public String withTenant(String url, String tenant) {
    return url + "&" + parameter("tenant", tenant);
  }

  public static String of(String page, String name, Object value) {
    return page + ".xhtml?" + parameter(name, value);
  }

  public static String parameter(String name, Object value) {
    return name + "=" + URLEncoder.encode(Objects.toString(value, ""), StandardCharsets.UTF_8);
  }

  /** Returns the file name of the current page, such as {@code orders.xhtml}. */
  public String getPage() {
    String view = FacesContext.getCurrentInstance().getViewRoot().getViewId();
    return view.substring(view.lastIndexOf('/') + 1);
  }

  /** Returns the current URL with its parameters. */
  public String getCurrentUrl() {
    return urlWith(parametersExcept(Set.of()));
  }

  /** Whether the current URL has filter parameters. */
  public boolean isFiltered() {
    return parametersExcept(Set.of("after", "sort", "id", "queue")).findAny().isPresent();
  }

  /** Returns the URL of the list's first page with another parameter; an empty value removes it. */
  public String with(String name, String value) {
    return urlWith(
        Stream.concat(
            parametersExcept(Set.copyOf(List.of("after", name))),
            Stream.of(parameter(name, value))));
  }

  /** Returns the URL of the list page after a cursor; a null or empty cursor gives page one. */
  public String afterCursor(String cursor) {
    return with("after", cursor);
  }

  /** Returns the URL of the next list page, and remembers the way back for {@link #getPrevious}. */
  public String next(String cursor) {
    previousPages.add(currentListUrl(), afterCursor(cursor));
    return afterCursor(cursor);
  }

  /** Returns the URL of the previous list page, or null if it is unknown. */
  public String getPrevious() {
    return previousPages.before(currentListUrl());
  }

  private String currentListUrl() {
    return afterCursor(ConsolePage.request().getParameter("after"));
  }

  /** Returns the URL that exports the whole filtered list as {@code csv} or {@code xlsx}. */
  public String exportUrl(String format) {
    return urlWith(
        Stream.concat(
            parametersExcept(Set.of("after", "sort", "format")),
            Stream.of(parameter("format", format))));
  }

  public String withDateRange(LocalDate from, LocalDate to) {
    return urlWith(
        Stream.concat(
            parametersExceptTime(), Stream.of(parameter("from", from), parameter("to", to))));
  }

  /** Returns the URL of another page for these days and this page's tenant. A day may be null. */
  public String toPeriod(String page, String from, String to) {
    String tenant = ConsolePage.request().getParameter("tenant");
    return url(
        page + ".xhtml",
        Stream.of(parameter("from", from), parameter("to", to), parameter("tenant", tenant)));
  }

  /** Returns the current URL with the last 24 hours as its time range. */
  public String getLast24HoursUrl() {
    return urlWith(Stream.concat(parametersExceptTime(), Stream.of(parameter("hours", 24))));
  }

  /** Whether this form was submitted. The marker parameter depends on the Faces implementation. */
  public boolean isFormSubmitted(String form) {
    HttpServletRequest request = ConsolePage.request();
    return ConsolePage.isPostback()
        && (request.getParameter(form + "_SUBMIT") != null || request.getParameter(form) != null);
  }

  /** Whether the list row with this checkbox value was selected in the submitted form. */
  public boolean isRowSelected(String name) {
    return ConsolePage.selectedRows().contains(name);
  }

  private static Stream<String> parametersExceptTime() {
    return parametersExcept(Set.of("after", "from", "to", "hours"));
  }

  /** Returns the current query's {@code name=value} pairs, except empty and excluded ones. */
  private static Stream<String> parametersExcept(Set<String> excludedNames) {
    return Stream.of(Objects.toString(ConsolePage.request().getQueryString(), "").split("&", -1))
        .filter(
            pair ->
                pair.contains("=")
                    && pair.indexOf('=') < pair.length() - 1
                    && !excludedNames.contains(pair.substring(0, pair.indexOf('='))));
  }

  private String urlWith(Stream<String> pairs) {
    return url(getPage(), pairs);
  }

  /** Leaves out the parameters without a value. */
  private static String url(String page, Stream<String> pairs) {
    String query =
        pairs
            .filter(pair -> pair.indexOf('=') < pair.length() - 1)
            .collect(Collectors.joining("&"));
    return query.isEmpty() ? page : page + "?" + query;
  }
}
