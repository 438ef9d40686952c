package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.justonce.console.page.Concern;
import org.justonce.console.page.PageUrls;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** Supplies console pages with the concerns: the problems and tasks that need an operator. */
@Named("attention")
@RequestScoped
public class Attention {

  @Inject private BusinessConcerns businessConcerns;
  @Inject private ConcernCache concernCache;
  @Inject private PageUrls urls;

  private List<Concern> concerns;

  /** Returns the concerns, most urgent first. Pages other than the overview may get cached ones. */
  public List<Concern> getAll() {
    if (concerns == null && !CurrentCaller.get().isAtLeast(Roles.OPS)) {
      concerns = businessConcerns.find();
    } else if (concerns == null) {
      concerns =
          urls.getPage().equals("index.xhtml") ? concernCache.refresh() : concernCache.cached();
    }
    return concerns;
  }

  /** Returns how many items on the given page need an operator. */
  public long count(String page) {
    return getAll().stream()
        .filter(concern -> concern.linksTo(page))
        .mapToLong(Concern::count)
        .sum();
  }

  /** Returns how many items on all pages of a menu group need an operator. */
  public long countIn(Menu.Group group) {
    return group.entries().stream().mapToLong(entry -> count(entry.page())).sum();
  }

  /** Returns the concerns that link to the current page with a different filter. */
  public List<Concern> getOnCurrentPage() {
    return getAll().stream()
        .filter(concern -> concern.count() > 0 && concern.linksTo(urls.getPage()))
        .filter(concern -> !urls.getCurrentUrl().startsWith(concern.address()))
        .toList();
  }
}
