package id.kabar.relay;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.testservers.Database;
import id.kabar.testservers.KafkaBroker;
import id.kabar.testservers.ReleasedSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The service still reads every setting of the last release. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@Import(KafkaBroker.class)
@ContextConfiguration(initializers = ReleasedSettings.class)
@Tag("slow")
class ReleasedSettingsIT {

  @DynamicPropertySource
  static void outbox(DynamicPropertyRegistry properties) {
    Database relay = GivenOutbox.fresh().relay();
    properties.add("spring.datasource.url", relay::jdbcUrl);
    properties.add("spring.datasource.username", relay::user);
    properties.add("spring.datasource.password", relay::password);
  }

  @Test
  void releasedSettingsAreAccepted(@Autowired ReleasedSettings released) {
    assertThat(released.unread()).containsExactly(ReleasedSettings.NEVER_READ);
  }
}
