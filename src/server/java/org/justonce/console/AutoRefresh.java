package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Named;

/** Controls the automatic refresh of a console page. */
@Named("live")
@RequestScoped
public class AutoRefresh {

  /** Refreshing stops after ten minutes, so that an idle session can expire. */
  private static final int MAX_REFRESHES = 120;

  private int refreshes;

  public boolean isOn() {
    return refreshes < MAX_REFRESHES;
  }

  /** Counts a refresh. After the last one, re-renders the control to stop the polling. */
  public void refresh() {
    refreshes++;
    if (!isOn()) {
      FacesContext.getCurrentInstance().getPartialViewContext().getRenderIds().add("live");
    }
  }

  public void pauseOrResume() {
    refreshes = isOn() ? MAX_REFRESHES : 0;
  }

  /** The number of refreshes so far. The form carries it, because this bean is request scoped. */
  public int getRefreshes() {
    return refreshes;
  }

  public void setRefreshes(int refreshes) {
    this.refreshes = refreshes;
  }
}
