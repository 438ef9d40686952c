package org.justonce.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the resource adapter for a primary and a backup broker parses its host list. */
class PairAdapterTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      mq1                               | mq1 61616
      mq1, mq2                          | mq1 61616, mq2 61616
      mq1:1,mq2                         | mq1 1, mq2 61616
      ::1,[::2]:2                       | ::1 61616, [::2] 2
      a;port=1;sslEnabled=true,host=b   | a 1, b 61616
      """)
  void eachHostGetsAConnectorWithAllParameters(String hosts, String connectors) {
    PairAdapter adapter = new PairAdapter();

    adapter.setConnectionParameters("host=" + hosts + ";port=61616;sslEnabled=true");

    assertThat(adapter.getProperties().getParsedConnectionParameters())
        .allMatch(connector -> connector.get("sslEnabled").equals("true"))
        .extracting(connector -> connector.get("host") + " " + connector.get("port"))
        .containsExactly(connectors.split(", "));
  }

  @Test
  void anEmptyHostIsRejected() {
    assertThatThrownBy(() -> new PairAdapter().setConnectionParameters("host=mq1,;port=1"))
        .hasMessageContaining("justonce.broker.host");
  }
}
