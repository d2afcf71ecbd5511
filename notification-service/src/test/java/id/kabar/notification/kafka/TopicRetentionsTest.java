package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.kafka.TopicRetentions.Basis;
import id.kabar.notification.kafka.TopicRetentions.MaximumAge;
import id.kabar.notification.settings.GivenSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicRetentionsTest {

  @ParameterizedTest
  @CsvSource({
    "86400000,            segment.ms, delete,           2,     CHECKED",
    "86400000,            segment.ms, 'compact,delete', 2,     CHECKED",
    "86400000,            segment.ms, compact,          36500, UNLIMITED",
    "9223372036854775807, segment.ms, delete,           36500, UNLIMITED",
    "86400000,            other.ms,   delete,           14,    ASSUMED"
  })
  void addsASegmentToTheRetentionOfATopicThatDeletes(
      String retention, String oneDay, String policy, long days, Basis basis) {
    var config =
        new Config(
            List.of(
                new ConfigEntry("retention.ms", retention),
                new ConfigEntry(oneDay, "86400000"),
                new ConfigEntry("cleanup.policy", policy)));
    TopicAdmin admin = mock();
    when(admin.readableConfigs(any())).thenReturn(Map.of("order.paid", config));

    assertThat(new TopicRetentions(admin, GivenSettings.notification()).byTopic())
        .containsEntry("order.paid", new MaximumAge(Duration.ofDays(days), basis))
        .containsEntry("order.paid.DLT", new MaximumAge(Duration.ofDays(37), Basis.ASSUMED));
  }
}
