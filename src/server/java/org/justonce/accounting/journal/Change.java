package org.justonce.accounting.journal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The part of a journal entry that follows from the difference between two balances.
 *
 * @param isUncaptured whether it has the category {@link EntryCategory#NOT_CAPTURED}
 */
record Change(EntryKind kind, Position position, long amountMinor, boolean isUncaptured) {

  Change(EntryKind kind, Position position, long amountMinor) {
    this(kind, position, amountMinor, false);
  }

  /**
   * Returns the changes that lead from one balance to the other. An amount that only passes from
   * one position to another is an allocation, so that no payment or refund is reported twice.
   */
  static List<Change> between(Map<Position, Long> before, Map<Position, Long> after) {
    Map<Position, Long> differences = new LinkedHashMap<>();
    before.forEach((position, minor) -> differences.put(position, -minor));
    after.forEach((position, minor) -> differences.merge(position, minor, Math::addExact));
    differences.values().removeIf(minor -> minor == 0);

    Map<Position, Long> unmatched = new LinkedHashMap<>(differences);
    for (Position from : differences.keySet()) {
      for (Position to : differences.keySet()) {
        long passedMinor = Math.min(-unmatched.get(from), unmatched.get(to));
        if (passedMinor > 0 && from.isSameMovementAs(to)) {
          unmatched.merge(from, passedMinor, Long::sum);
          unmatched.merge(to, -passedMinor, Long::sum);
        }
      }
    }

    List<Change> changes = new ArrayList<>();
    differences.forEach(
        (position, minor) -> {
          long restMinor = unmatched.get(position);
          changes.add(new Change(EntryKind.ALLOCATION, position, minor - restMinor));
          changes.add(new Change(kindOf(position.subject(), restMinor), position, restMinor));
        });
    return changes.stream().filter(change -> change.amountMinor != 0).toList();
  }

  private static EntryKind kindOf(EntryKind subject, long amountMinor) {
    boolean isUndone =
        switch (subject) {
          case PAYMENT -> amountMinor < 0;
          case REFUND, DISPUTE -> amountMinor > 0;
          default -> false;
        };
    return isUndone ? EntryKind.REVERSAL : subject;
  }
}
