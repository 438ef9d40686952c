package org.example.tickets.failing;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;

/** A CDI bean that sells tickets under different transaction attributes. */
@ApplicationScoped
public class Tills {

  static final String SELL = "INSERT INTO ticket (id, holder) VALUES (?, ?)";

  @PersistenceContext(unitName = "tickets")
  private EntityManager entityManager;

  @Resource(lookup = "jdbc/justonce")
  private DataSource dataSource;

  /** Sells in the caller's transaction, if there is one. */
  @Transactional
  public void sell(String holder) {
    sell(entityManager, holder);
  }

  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void sellInNewTransaction(String holder) {
    sell(entityManager, holder);
  }

  @Transactional(Transactional.TxType.NOT_SUPPORTED)
  public void sellWithAutoCommit(String holder) throws SQLException {
    try (Connection connection = dataSource.getConnection();
        PreparedStatement sale = connection.prepareStatement(SELL)) {
      sale.setString(1, UUID.randomUUID().toString());
      sale.setString(2, holder);
      sale.executeUpdate();
    }
  }

  static void sell(EntityManager entityManager, String holder) {
    entityManager
        .createNativeQuery(SELL)
        .setParameter(1, UUID.randomUUID().toString())
        .setParameter(2, holder)
        .executeUpdate();
  }
}
