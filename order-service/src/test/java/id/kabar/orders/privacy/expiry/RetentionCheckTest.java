package id.kabar.orders.privacy.expiry;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.orders.attachment.AttachmentSettings;
import id.kabar.orders.email.EmailSettings;
import id.kabar.orders.operations.feed.FeedSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RetentionCheckTest {

  @Test
  void acceptsNoPeriodAndOneThatNoOtherExceeds() {
    assertThatNoException().isThrownBy(() -> check(null));
    assertThatNoException().isThrownBy(() -> check(Duration.ofDays(50)));
  }

  @Test
  void namesEachLongerRetention() {
    assertThatThrownBy(() -> check(Duration.ofDays(40)))
        .hasMessageContainingAll("orders.emails.retention (50d), orders.feed.retention (45d)")
        .hasMessageNotContaining("attachments");
  }

  @Test
  void numberWithoutAUnitIsRejected() {
    assertThatThrownBy(() -> check(Duration.ofMillis(730)))
        .hasMessageContainingAll("orders.attachments.retention (30d)", "with its unit");
  }

  private static void check(Duration retention) {
    new RetentionCheck(
        new PersonalDataSettings(retention),
        new FeedSettings(Duration.ofDays(45), "slot"),
        new EmailSettings(Duration.ofDays(50), false),
        new AttachmentSettings(Duration.ofDays(30)));
  }
}
