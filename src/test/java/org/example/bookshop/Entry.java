package org.example.bookshop;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** One line of the ledger. */
@Entity
public class Entry {

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  long id;

  String customer;
  String text;
}
