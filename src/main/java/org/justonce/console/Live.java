package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Named;

/**
 * A page asks for newer figures by itself for ten minutes, which keeps the session alive as long.
 */
@Named("live")
@RequestScoped
public class Live {

  /** Ten minutes of them: then the page stands still, and the session can end. */
  private static final int MOST_REFRESHES = 120;

  private int refreshes;

  /** Whether the page asks. */
  public boolean isOn() {
    return refreshes < MOST_REFRESHES;
  }

  /** Notes that it has asked. */
  public void refresh() {
    refreshes++;
    if (!isOn()) {
      FacesContext.getCurrentInstance().getPartialViewContext().getRenderIds().add("live");
    }
  }

  /** Stops asking, or begins to ask again. */
  public void pauseOrResume() {
    refreshes = isOn() ? MOST_REFRESHES : 0;
  }

  /** How often the page has asked; the page says so itself. */
  public int getRefreshes() {
    return refreshes;
  }

  public void setRefreshes(int refreshes) {
    this.refreshes = refreshes;
  }
}
