package org.example.stock;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

/** An entity with a generated id and a version. An item's name is unique on its shelf. */
@Entity
@Table(name = "item")
public class Item {

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private Long id;

  @Version private Integer version;

  @SuppressWarnings("UnusedVariable") // only queries read it
  private String shelf;

  private String name;
  private String secret = "secret"; // Tests change it to see whether a change is saved.

  protected Item() {}

  public Item(String shelf, String name) {
    this.shelf = shelf;
    this.name = name;
  }

  /** Creates a detached item, like one that a client has read and sends back. */
  public static Item copyOf(long id, String shelf, String name) {
    Item copy = new Item(shelf, name);
    copy.id = id;
    copy.version = 1;
    return copy;
  }

  public Long getId() {
    return id;
  }

  public Integer getVersion() {
    return version;
  }

  public String getName() {
    return name;
  }

  public void setName(String name) {
    this.name = name;
  }

  public String getSecret() {
    return secret;
  }

  public void setSecret(String secret) {
    this.secret = secret;
  }
}
