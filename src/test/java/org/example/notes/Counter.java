package org.example.notes;

/** Gives each caller another number. */
public interface Counter {

  long next();
}
