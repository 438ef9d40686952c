package org.justonce.business;

import org.justonce.platform.ProblemType;

/** The rejection of a command, which changed nothing. The detail is a sentence for the caller. */
public record Refusal(ProblemType problem, String detail) {

  /** The result of any command that was rejected. */
  public interface Result {
    Refusal refusal();
  }
}
