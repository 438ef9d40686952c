package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.justonce.console.page.Address;
import org.justonce.console.page.Concern;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** What needs an operator, as one page shows it: on the overview, in the menu, above a list. */
@Named("attention")
@RequestScoped
public class Attention {

  @Inject private BusinessConcerns business;
  @Inject private RecentConcerns recent;
  @Inject private Address address;

  private List<Concern> concerns;

  /** The most urgent first; on the overview as they are now. */
  public List<Concern> getAll() {
    if (concerns == null && !CurrentCaller.get().isAtLeast(Roles.OPS)) {
      concerns = business.find();
    } else if (concerns == null) {
      concerns = address.getPage().equals("index.xhtml") ? recent.now() : recent.recently();
    }
    return concerns;
  }

  /** How many things on this page need an operator. */
  public long count(String page) {
    return getAll().stream().filter(concern -> concern.isOn(page)).mapToLong(Concern::count).sum();
  }

  /** Those that the page that is shown lists under another filter than its own. */
  public List<Concern> getHere() {
    return getAll().stream()
        .filter(
            concern ->
                concern.count() > 0
                    && concern.isOn(address.getPage())
                    && !address.getSelf().startsWith(concern.address()))
        .toList();
  }
}
