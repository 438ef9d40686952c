package org.justonce.console.page;

import jakarta.faces.application.ViewHandler;
import jakarta.faces.application.ViewHandlerWrapper;
import jakarta.faces.context.FacesContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A view handler that makes link URLs the same on every Faces implementation. It sorts parameters
 * by name and drops null values, on which Mojarra fails.
 */
public class PortableLinkViewHandler extends ViewHandlerWrapper {
  public PortableLinkViewHandler(ViewHandler wrapped) {
    super(wrapped);
  }

  @Override
  public String getBookmarkableURL(
      FacesContext context,
      String viewId,
      Map<String, List<String>> parameters,
      boolean includeViewParams) {
    Map<String, List<String>> sortedParameters =
        new TreeMap<>(parameters == null ? Map.of() : parameters);
    sortedParameters.values().removeIf(values -> values.stream().anyMatch(Objects::isNull));
    return super.getBookmarkableURL(context, viewId, sortedParameters, includeViewParams);
  }
}
