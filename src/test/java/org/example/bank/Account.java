package org.example.bank;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.util.List;

/** A bank account, with a version, basic attributes and a lazy link to a partner account. */
@Entity
@Table(name = "account")
public class Account {
  @Id private String id;
  @Version private int version;
  private int balance;
  private String label;

  @ManyToOne(fetch = FetchType.LAZY)
  @JoinColumn(name = "partner")
  private Account partner;

  /** The accounts whose partner is this account. */
  @OneToMany(mappedBy = "partner")
  private List<Account> followers;

  public void add(int amount) {
    balance += amount;
  }

  public String getId() {
    return id;
  }

  public int getVersion() {
    return version;
  }

  public int getBalance() {
    return balance;
  }

  public String getLabel() {
    return label;
  }

  public void setLabel(String label) {
    this.label = label;
  }

  public Account getPartner() {
    return partner;
  }

  public void setPartner(Account partner) {
    this.partner = partner;
  }

  public List<Account> getFollowers() {
    return followers;
  }
}
