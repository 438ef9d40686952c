package org.justonce.incontainer;

import org.justonce.correction.ResolutionResult;
import org.justonce.platform.ProblemType;

/** How operators' decisions can end. */
final class Outcome {

  private Outcome() {}

  static boolean isDone(ResolutionResult result) {
    return result instanceof ResolutionResult.Resolved resolved && !resolved.alreadyResolved();
  }

  static boolean isRepeated(ResolutionResult result) {
    return result instanceof ResolutionResult.Resolved resolved && resolved.alreadyResolved();
  }

  static boolean isRefused(ResolutionResult result, ProblemType reason) {
    return result instanceof ResolutionResult.Refused refused
        && refused.refusal().problem().equals(reason);
  }
}
