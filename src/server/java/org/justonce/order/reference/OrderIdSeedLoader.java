package org.justonce.order.reference;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;

/** Reads the seed of order ids at the start, so that no order reads it while it locks products. */
@Singleton
@Startup
@DependsOn("SchemaMigration")
public class OrderIdSeedLoader {

  @Inject private OrderReferenceStore references;

  @PostConstruct
  void load() {
    references.seed();
  }
}
