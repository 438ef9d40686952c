package org.justonce.console.page;

/** A superclass for console beans whose forms ask the operator for the reason of an action. */
public abstract class ReasonForm {

  private String reason;

  public String getReason() {
    return reason;
  }

  public void setReason(String reason) {
    this.reason = reason;
  }
}
