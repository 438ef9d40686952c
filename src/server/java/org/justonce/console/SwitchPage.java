package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.justonce.admin.FailFastService;
import org.justonce.admin.SetFailFast;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.ReasonForm;
import org.justonce.dialect.StoreFailure;
import org.justonce.idempotency.FailFastCause;
import org.justonce.idempotency.FailFastMode;
import org.justonce.idempotency.FailFastSetting;
import org.justonce.idempotency.FailFastSwitch;
import org.justonce.platform.Database;

/** The fail-fast switch in the console. */
@Named("failFast")
@RequestScoped
public class SwitchPage extends ReasonForm {

  private static final int MAX_REASON = 255;

  @Inject private FailFastSwitch failFast;
  @Inject private FailFastService service;
  @Inject private Database database;

  public boolean isClosed() {
    return !failFast.causes().isEmpty();
  }

  /** Why this node refuses, in words. */
  public String getCauses() {
    return String.join(", ", failFast.causes().stream().map(SwitchPage::words).toList());
  }

  private static String words(FailFastCause cause) {
    return switch (cause) {
      case MANUAL -> "stopped by an operator";
      case STORE_FAILURES -> "the database is failing";
      case UNREADABLE -> "the database cannot be read";
    };
  }

  /** What operators have set on all nodes; null when this node cannot read it. */
  public FailFastSetting getSetting() {
    return failFast.setting().orElse(null);
  }

  /** Why an operator has last changed the setting; empty when this node cannot read it. */
  public String getLastReason() {
    return failFast.setting().map(setting -> setting.reason().orElse("none")).orElse("");
  }

  /** Who has last changed the setting; empty when this node cannot read it. */
  public String getChangedBy() {
    return failFast.setting().map(setting -> setting.changedBy().orElse("nobody")).orElse("");
  }

  public boolean isClosedByOperator() {
    return Optional.ofNullable(getSetting())
        .filter(setting -> setting.mode() == FailFastMode.CLOSED)
        .isPresent();
  }

  public String close() {
    return set(
        FailFastMode.CLOSED, "Stopped. All nodes reject orders and payments within two seconds.");
  }

  public String open() {
    return set(
        FailFastMode.AUTOMATIC,
        "Resumed. All nodes accept orders and payments again within two seconds, unless their"
            + " database fails.");
  }

  private String set(FailFastMode mode, String done) {
    if (!ConsolePage.validateReason(getReason(), MAX_REASON)) {
      return null;
    }
    try {
      service.set(new SetFailFast(mode, getReason(), ConsolePage.operatorName()));
      failFast.look();
      ConsolePage.showSuccess(done);
    } catch (RuntimeException e) {
      if (database.classify(e) == StoreFailure.OTHER) {
        throw e;
      }
      return ConsolePage.showErrorHere(
          "The database did not confirm the change. Check the mode below, and set it again if it is"
              + " wrong.");
    }
    return "/admin/fail-fast.xhtml?faces-redirect=true";
  }
}
