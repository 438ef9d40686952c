package org.justonce.metrics;

/** What a layer has made of one thing that came to it, as it is counted. */
public interface Outcome {

  /** {@code api}, {@code domain} or {@code message}. */
  String layer();

  /** The constant's name. */
  String name();

  /** Whether it is a repeat, which was kept from taking effect a second time. */
  boolean isRepeat();
}
