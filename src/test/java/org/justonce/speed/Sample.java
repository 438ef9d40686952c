package org.justonce.speed;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** A bounded sample. Once it is full, a new value replaces a random one. Not thread-safe. */
final class Sample<T> {

  private static final int CAPACITY = 1_000;

  private final List<T> values = new ArrayList<>();

  void add(T value) {
    if (values.size() < CAPACITY) {
      values.add(value);
    } else {
      values.set(ThreadLocalRandom.current().nextInt(CAPACITY), value);
    }
  }

  /** Returns a random value. The sample must not be empty. */
  T randomValue() {
    return values.get(ThreadLocalRandom.current().nextInt(values.size()));
  }
}
