package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import org.justonce.admin.ClosedMessages;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PageParameters;

/** The console page of a message that an operator has discarded or acknowledged. */
@Named("closedMessage")
@RequestScoped
public class ClosedMessagePage {

  @Inject private ClosedMessages closedMessages;

  private List<ClosedMessages.ClosedMessage> items = List.of();

  /** Loads the entries for the message in the {@code id} parameter. */
  public void load() {
    items =
        ConsolePage.searchOrShowError(
            () -> closedMessages.findByMessageId(Objects.toString(PageParameters.text("id"), "")),
            List.of());
  }

  public List<ClosedMessages.ClosedMessage> getItems() {
    return items;
  }
}
