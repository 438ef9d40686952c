package org.justonce.console.page;

import jakarta.enterprise.context.SessionScoped;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.Map;

/** Remembers the previous page of each visited list page, because cursors only lead forwards. */
@SessionScoped
public class PageTrail implements Serializable {

  private static final long serialVersionUID = 1L;
  private static final int MAX_ENTRIES = 200;

  /** Maps the URL of a page to the URL of the page before it. */
  private final Map<String, String> previousUrls = new LinkedHashMap<>();

  synchronized void add(String pageUrl, String nextUrl) {
    previousUrls.remove(nextUrl);
    previousUrls.put(nextUrl, pageUrl);
    if (previousUrls.size() > MAX_ENTRIES) {
      previousUrls.remove(previousUrls.keySet().iterator().next());
    }
  }

  /** Returns the previous page's URL, or null if this session has not recorded one. */
  synchronized String before(String pageUrl) {
    return previousUrls.get(pageUrl);
  }
}
