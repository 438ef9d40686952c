package org.example.bank;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/** A line of a customer's statement. */
@Entity
@Table(name = "booking")
public class Booking {
  @Id private String id = UUID.randomUUID().toString();
  private String customer;
  private String text;

  protected Booking() {}

  public Booking(String customer, String text) {
    this.customer = customer;
    this.text = text;
  }

  public String getId() {
    return id;
  }

  public String getCustomer() {
    return customer;
  }

  public String getText() {
    return text;
  }
}
