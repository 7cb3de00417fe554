package dev.rollcall.agent.consul;

import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_CRITICAL;
import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_PASSING;
import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_WARNING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rollcall.agent.registry.Host;
import org.junit.jupiter.api.Test;

class SavedServiceTest {
  /** A file of version 0.2.0, with an address and a weight that Consul refuses. */
  private static final String OLD =
      """
      {"text": "{'Name': 'web', 'Address': '0.0.0.0', 'Port': '80', 'Weights': {'Passing': 0},\
       'Checks': [{'TTL': '1d'}, {'ID': 'c_2', 'TCP': ':80', 'Interval': '1s'}]}",
       "maintenance": "new disk", "checks": {"service:web:1": "passing", "c_2": "warning"}}
      """
          .replace("'", "\\\"");

  @Test
  void fileOfAnOlderAgentIsRead() {
    SavedService service = SavedService.parse(OLD);
    assertThat(service.checks())
        .extracting(LocalCheck::id, LocalCheck::status)
        .containsExactly(
            tuple("service:web:1", CHECK_STATUS_PASSING),
            tuple("c_2", CHECK_STATUS_WARNING),
            tuple("_service_maintenance:web", CHECK_STATUS_CRITICAL));
    var host = new Host("h", "10.0.0.7", false, "");
    var offer =
        Descriptions.offer(host, service.registration().orElseThrow().service(), service.checks());
    assertThat(offer.instance().id()).isEqualTo("h:web");
    assertThat(offer.description().orElseThrow().fields()).contains("\"maintenance\":\"new disk\"");
  }

  @Test
  void fileIsReadAsItWasWritten() {
    SavedService service = SavedService.parse(OLD);
    assertThat(SavedService.parse(service.text()).checks()).isEqualTo(service.checks());
  }
}
