package org.justonce.admin;

import jakarta.enterprise.context.SessionScoped;
import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The API keys that were made in a session and not yet shown. They are kept in memory alone, until
 * the page that shows them, or the end of the session.
 */
@SessionScoped
public class NewKeys implements Serializable {

  private static final long serialVersionUID = 1L;

  private transient Map<String, String> texts = new ConcurrentHashMap<>();

  public void keep(String id, String text) {
    texts.put(id, text);
  }

  /** The text of the key, once; null from then on, and for all others. */
  public String take(String id) {
    return id == null ? null : texts.remove(id);
  }

  /** A session that was stored and comes back has forgotten them. */
  private Object readResolve() {
    texts = new ConcurrentHashMap<>();
    return this;
  }
}
