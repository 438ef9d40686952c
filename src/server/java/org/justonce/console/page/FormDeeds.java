package org.justonce.console.page;

import jakarta.enterprise.context.SessionScoped;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Lets each form that was shown in a session do its deed once, for deeds that nothing else keeps
 * from being done again when a form is sent twice.
 */
@SessionScoped
public class FormDeeds implements Serializable {

  private static final long serialVersionUID = 1L;

  private static final int MOST = 64;

  /** By form; empty until the deed is done. */
  private final Map<String, String> results = new LinkedHashMap<>();

  /** What has come of a form. */
  public record Done(String result, boolean before) {}

  /** A name for a form that is shown now. */
  public synchronized String open() {
    if (results.size() == MOST) {
      results.remove(results.keySet().iterator().next());
    }
    String form = UUID.randomUUID().toString();
    results.put(form, "");
    return form;
  }

  /**
   * Does the deed of a form, unless it was done. Of a form that is sent twice at once, one does it
   * and the other waits for its result. A deed that throws is not done.
   *
   * @param deed names its result, which is not empty; null when it was refused, and may be tried
   *     again
   * @return empty when nothing was done: the deed was refused, or the form is none of the last
   *     {@value #MOST} of the session
   */
  public synchronized Optional<Done> once(String form, Supplier<String> deed) {
    String known = form == null ? null : results.get(form);
    if (known == null) {
      return Optional.empty();
    }
    if (!known.isEmpty()) {
      return Optional.of(new Done(known, true));
    }
    String result = deed.get();
    if (result == null) {
      return Optional.empty();
    }
    results.put(form, result);
    return Optional.of(new Done(result, false));
  }

  /** Whether the form is one of the session's last. */
  public synchronized boolean isKnown(String form) {
    return form != null && results.containsKey(form);
  }
}
