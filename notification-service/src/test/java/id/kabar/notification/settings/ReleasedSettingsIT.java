package id.kabar.notification.settings;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.KafkaBroker;
import id.kabar.testservers.NotificationsDatabase;
import id.kabar.testservers.ReleasedSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;

/** The service still reads every setting of the last release. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@Import({NotificationsDatabase.class, KafkaBroker.class})
@ContextConfiguration(initializers = ReleasedSettings.class)
@Tag("slow")
class ReleasedSettingsIT {

  @Test
  void settingsOfReleasedVersionsAreAccepted(@Autowired ReleasedSettings released) {
    assertThat(released.unread()).containsExactly(ReleasedSettings.NEVER_READ);
  }
}
