package org.example.notes;

/** A counter that returns a new number on each call. */
public interface Counter {

  long next();
}
