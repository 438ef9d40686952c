package org.justonce.console.page;

/** The superclass of console beans that show, and act on, what the parameter {@code id} names. */
public abstract class DetailPage extends ReasonForm {

  /** Bound by the view with {@code f:viewParam}; null if the URL has none. */
  protected String id;

  /** Reads what the page shows. */
  public abstract void load();

  /**
   * Shows an error with what was typed in, and the page's subject as it is now.
   *
   * @return always null, for an action method to return as its outcome
   */
  public String showError(String message) {
    ConsolePage.showErrorHere(message);
    load();
    return null;
  }

  public String getId() {
    return id;
  }

  public void setId(String id) {
    this.id = id;
  }
}
