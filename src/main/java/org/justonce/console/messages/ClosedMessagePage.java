package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import org.justonce.admin.ClosedMessages;
import org.justonce.console.page.Asked;
import org.justonce.console.page.ConsolePage;

/** What is left of a message that operators have given up, in the console. */
@Named("closedMessage")
@RequestScoped
public class ClosedMessagePage {

  @Inject private ClosedMessages closed;

  private List<ClosedMessages.Closed> items = List.of();

  /** Reads those with the message id that the address names. */
  public void load() {
    items =
        ConsolePage.orTell(() -> closed.named(Objects.toString(Asked.text("id"), "")), List.of());
  }

  public List<ClosedMessages.Closed> getItems() {
    return items;
  }
}
