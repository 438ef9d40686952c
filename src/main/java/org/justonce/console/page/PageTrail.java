package org.justonce.console.page;

import jakarta.enterprise.context.SessionScoped;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers from which page of a list each later one was reached, since a cursor leads only
 * forwards.
 */
@SessionScoped
public class PageTrail implements Serializable {

  private static final long serialVersionUID = 1L;
  private static final int MOST = 200;

  /** The addresses of pages, by those of the pages that follow them. */
  private final Map<String, String> previous = new LinkedHashMap<>();

  synchronized void add(String page, String next) {
    previous.remove(next);
    previous.put(next, page);
    if (previous.size() > MOST) {
      previous.remove(previous.keySet().iterator().next());
    }
  }

  /** Null if the page was not reached from another one in this session. */
  synchronized String before(String page) {
    return previous.get(page);
  }
}
