package org.justonce.broker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.ActiveMQSecurityException;
import org.apache.activemq.artemis.api.core.TransportConfiguration;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.core.client.ClientSessionFactory;
import org.apache.activemq.artemis.api.core.client.ServerLocator;
import org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory;
import org.apache.activemq.artemis.ra.ActiveMQResourceAdapter;
import org.justonce.setting.Check;
import org.justonce.setting.CheckReport;
import org.justonce.setting.CheckSettings;
import org.justonce.setting.Setting;

/** Logs in to each stand-alone Artemis, and checks the destinations of the active one. */
public final class BrokerCheck implements Check {

  private static final String SUBJECT = "broker";
  private static final int CALL_TIMEOUT_MS = 5_000;

  @Override
  public void run(CheckSettings settings, CheckReport report) {
    if (!report.requireValid(SUBJECT, "BROKER_(KIND|HOST|PORT|USER|PASSWORD|CONNECTION)")) {
      return;
    }
    if (settings.get(Setting.BROKER_KIND).equals("embedded")) {
      report.skip(SUBJECT, "the embedded broker is not started; it creates its queues itself");
    } else if (!checkHosts(settings, report)) {
      report.skip("queues", "correct the broker first");
    }
  }

  /** Returns whether a login has succeeded. */
  private static boolean checkHosts(CheckSettings settings, CheckReport report) {
    boolean hasActive = false;
    boolean isRejected = false;
    Map<String, String> unreachable = new LinkedHashMap<>();
    for (Map<String, Object> connector : connectors(settings, report)) {
      String subject = "%s %s:%s".formatted(SUBJECT, connector.get("host"), connector.get("port"));
      try (ServerLocator locator = locator(connector);
          ClientSessionFactory connection = locator.createSessionFactory();
          ClientSession session = logIn(connection, settings)) {
        if (hasActive) {
          report.fail(
              subject,
              "it is active too. JUSTONCE_BROKER_HOST must name one primary and its backup. If it does, stop the one that became active last");
        } else {
          hasActive = true;
          report.ok(subject, "logged in as " + settings.get(Setting.BROKER_USER));
          new DestinationCheck(session, report).run(settings);
        }
      } catch (ActiveMQSecurityException e) {
        isRejected = true;
        report.fail(
            subject,
            "it rejects the login. Correct JUSTONCE_BROKER_USER or JUSTONCE_BROKER_PASSWORD");
      } catch (Exception e) {
        unreachable.put(
            subject,
            e instanceof ActiveMQException artemis
                ? artemis.getType().name()
                : e.getClass().getSimpleName());
      }
    }
    for (Map.Entry<String, String> host : unreachable.entrySet()) {
      if (hasActive || isRejected) {
        report.skip(host.getKey(), "no connection, which is normal for a passive backup");
      } else {
        report.fail(
            host.getKey(),
            "no connection (%s). Check that the broker runs, and JUSTONCE_BROKER_HOST, _PORT and the TLS in _CONNECTION_PARAMETERS"
                .formatted(host.getValue()));
      }
    }
    return hasActive;
  }

  /** Lets the server's resource adapter parse the parameters of liberty/broker-remote.xml. */
  private static List<Map<String, Object>> connectors(CheckSettings settings, CheckReport report) {
    try {
      ActiveMQResourceAdapter adapter =
          Class.forName("org.justonce.adapter.PairAdapter")
              .asSubclass(ActiveMQResourceAdapter.class)
              .getConstructor()
              .newInstance();
      adapter.setConnectionParameters(
          "host=%s;port=%s;%s"
              .formatted(
                  settings.get(Setting.BROKER_HOST),
                  settings.get(Setting.BROKER_PORT),
                  settings.get(Setting.BROKER_PARAMETERS)));
      return adapter.getProperties().getParsedConnectionParameters();
    } catch (IllegalArgumentException e) {
      // The exception's message would show the parameters, which may contain passwords.
      report.fail(
          SUBJECT,
          "JUSTONCE_BROKER_HOST must be hosts separated by commas, and JUSTONCE_BROKER_CONNECTION_PARAMETERS name=value pairs separated by semicolons");
      return List.of();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static ServerLocator locator(Map<String, Object> connector) {
    return ActiveMQClient.createServerLocatorWithoutHA(
            new TransportConfiguration(NettyConnectorFactory.class.getName(), connector))
        .setUseTopologyForLoadBalancing(false)
        .setCallTimeout(CALL_TIMEOUT_MS)
        .setConsumerWindowSize(0);
  }

  private static ClientSession logIn(ClientSessionFactory connection, CheckSettings settings)
      throws ActiveMQException {
    String user = settings.get(Setting.BROKER_USER);
    String password = settings.get(Setting.BROKER_PASSWORD);
    return connection.createSession(user, password, false, false, false, false, 0);
  }
}
