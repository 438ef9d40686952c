package org.example.notes;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Instant;
import java.util.UUID;

/** A piece of text and the time at which it was written. */
@Entity
public class Note {

  @Id String id;
  String text;
  Instant written;

  /** Required by JPA. */
  protected Note() {}

  Note(String text) {
    this.id = UUID.randomUUID().toString();
    this.text = text;
    this.written = Instant.now();
  }
}
