package org.justonce.console;

import jakarta.faces.component.UIComponent;
import jakarta.faces.component.UIForm;
import jakarta.faces.context.FacesContext;
import jakarta.faces.event.ActionEvent;
import jakarta.faces.event.ActionListener;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.console.page.ConsolePage;
import org.justonce.security.ConsoleAnswer;
import org.justonce.security.CurrentCaller;

/**
 * Checks the operator's role before a form's action runs. Hiding a form is not enough, because
 * Faces also accepts submissions of forms that it has not rendered.
 */
public class FormGuard implements ActionListener {
  private final ActionListener delegate;

  public FormGuard(ActionListener delegate) {
    this.delegate = delegate;
  }

  @Override
  public void processAction(ActionEvent event) {
    Optional<String> form =
        Stream.iterate(event.getComponent(), Objects::nonNull, UIComponent::getParent)
            .filter(UIForm.class::isInstance)
            .map(UIComponent::getId)
            .findFirst();
    // Only the login page can be reached without a caller.
    if (form.isEmpty()
        || CurrentCaller.find().map(caller -> Access.maySubmit(caller, form.get())).orElse(true)) {
      delegate.processAction(event);
      return;
    }
    FacesContext faces = event.getFacesContext();
    try {
      ConsoleAnswer.forbidden(
          ConsolePage.request(), (HttpServletResponse) faces.getExternalContext().getResponse());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    faces.responseComplete();
  }
}
