package org.justonce.node;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import org.justonce.business.BusinessTime;
import org.justonce.setting.Setting;

/** Sets the {@link BusinessTime} zone at startup; an invalid zone fails the start. */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class BusinessTimeSetting {
  @Inject
  @Configured(Setting.TIME_ZONE)
  private String zone;

  @PostConstruct
  void apply() {
    BusinessTime.setZone(zone);
  }
}
