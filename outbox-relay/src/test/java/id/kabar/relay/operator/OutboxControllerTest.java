package id.kabar.relay.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.relay.monitoring.OutboxMonitor;
import id.kabar.relay.monitoring.OutboxStatus;
import id.kabar.relay.publish.Availability.Outage;
import id.kabar.relay.publish.Broker;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class OutboxControllerTest {

  @Test
  void statusOfAnEmptyOutboxShowsAnOutageOfKafka() {
    OutboxMonitor monitor = mock();
    Broker broker = mock();
    when(monitor.measureNow()).thenReturn(new OutboxStatus(List.of(), 0, 0, 0, 0, 7, 1, 2));
    when(broker.outage()).thenReturn(new Outage(Instant.EPOCH, "timed out"));

    var status = new OutboxController(mock(), monitor, broker, mock()).status();

    assertThat(JsonMapper.shared().writeValueAsString(status))
        .contains("\"kafkaOutage\":{\"since\":\"1970-01-01T00:00:00Z\",\"reason\":\"timed out\"}");
  }
}
