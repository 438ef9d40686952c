package org.example.notes;

import jakarta.enterprise.context.SessionScoped;
import jakarta.transaction.Transactional;
import java.io.Serializable;

/** A session-scoped bean. A server deploys it only if all its interceptors are serializable. */
@SessionScoped
@Transactional
public class Pad implements Serializable {

  private static final long serialVersionUID = 1L;

  public String greeting() {
    return "hello";
  }
}
