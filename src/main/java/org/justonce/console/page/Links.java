package org.justonce.console.page;

import jakarta.faces.application.ViewHandler;
import jakarta.faces.application.ViewHandlerWrapper;
import jakarta.faces.context.FacesContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Gives links the same address with every implementation of Faces: parameters by name, and none
 * that is null, at which Mojarra would fail.
 */
public class Links extends ViewHandlerWrapper {
  /** For the container. */
  public Links(ViewHandler wrapped) {
    super(wrapped);
  }

  @Override
  public String getBookmarkableURL(
      FacesContext context,
      String viewId,
      Map<String, List<String>> parameters,
      boolean includeViewParams) {
    Map<String, List<String>> given = new TreeMap<>(parameters == null ? Map.of() : parameters);
    given.values().removeIf(values -> values.stream().anyMatch(Objects::isNull));
    return super.getBookmarkableURL(context, viewId, given, includeViewParams);
  }
}
