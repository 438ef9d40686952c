package org.justonce.it.rig;

import java.util.Map;

/** Who may log in to a stand-alone broker, each with the password of the tests. */
public final class BrokerUsers {

  public static final String OF_SECOND_NODE = "justonce-2";
  public static final String GATEWAY = "gateway";
  public static final String SUBSCRIBER = "subscriber";
  public static final String PARTNER = "partner";
  public static final String ADMINISTRATOR = "admin";

  /** The role of each, as the documented {@code broker.xml} calls it. */
  static final Map<String, String> ROLES =
      Map.of(
          ServerSetup.BROKER_USER,
          "justonce",
          OF_SECOND_NODE,
          "justonce",
          GATEWAY,
          "payment-gateways",
          SUBSCRIBER,
          "order-subscribers",
          PARTNER,
          "order-partners",
          ADMINISTRATOR,
          "amq",
          "acme",
          "acme",
          "globex",
          "globex");

  private BrokerUsers() {}
}
