package org.justonce.otherservers;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import java.util.List;
import org.justonce.platform.Log;

/**
 * Shortens Payara's log entries for a lost database connection to one line each. Payara would write
 * several stack traces for each transaction that an outage interrupts. Other failures keep theirs.
 *
 * <p>This bean starts after the first use of the database, so that Payara has created its loggers.
 * Other servers do not use these loggers.
 */
@Singleton
@Startup
@DependsOn("SchemaMigration")
@TransactionManagement(TransactionManagementType.BEAN)
public class PayaraOutageLog {

  private static final List<String> LOGGERS =
      List.of(
          "javax.enterprise.resource.resourceadapter.com.sun.enterprise.resource",
          "javax.enterprise.resource.resourceadapter.com.sun.gjc.spi.jdbc40",
          "javax.enterprise.resource.jta.com.sun.enterprise.transaction");

  @PostConstruct
  void condense() {
    LOGGERS.forEach(Log::condense);
  }

  @PreDestroy
  void restore() {
    LOGGERS.forEach(Log::leaveNothingOut);
  }
}
