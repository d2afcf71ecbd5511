package id.kabar.notification.sending;

import static id.kabar.notification.inbox.Lane.LARGE;
import static id.kabar.notification.inbox.Lane.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.SelectedProvider;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LargeEmailLimitsTest {

  private final LargeEmailLimits limits = new LargeEmailLimits();

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # bytes, permits, at once
          5242880,  64, 3
          50000000, 64, 1
          300000,   64, 32
          5242880,  4,  2
          5242880,  1,  1
          """)
  void memoryAndPermitsLimitOnlyLargeEmails(long bytes, int permits, int atOnce) {
    ClaimedEmail email = GivenEmails.withFile(LARGE, bytes, null);
    for (int i = 0; i < atOnce; i++) {
      assertThat(limits.room(LARGE, permits)).isOne();
      limits.onClaimed(email);
      limits.setRendered(email, 0);
    }
    assertThat(limits.room(LARGE, permits)).isZero();
    assertThat(limits.room(SMALL, permits)).isGreaterThan(permits);

    limits.onFinished(email);
    assertThat(limits.room(LARGE, permits)).isOne();
  }

  @ParameterizedTest
  @CsvSource({"10000, 1", "4200000, 0"})
  void emailCountsAsTheLargestRenderingUntilItIsRendered(int characters, int roomAfterwards) {
    List<ClaimedEmail> emails =
        Stream.generate(() -> GivenEmails.withFile(LARGE, 0, null)).limit(3).toList();
    for (ClaimedEmail email : emails) {
      assertThat(limits.room(LARGE, 64)).isOne();
      limits.onClaimed(email);
    }
    assertThat(limits.room(LARGE, 64)).isZero();

    var content = new Email("a@example.com", "b@example.com", "s", "t", "h".repeat(characters));
    emails.forEach(email -> limits.onComposed(email, ParsedEvent.of(email.envelope()), content));
    assertThat(limits.room(LARGE, 64)).isEqualTo(roomAfterwards);

    limits.onFinished(emails.getFirst());
    assertThat(limits.room(LARGE, 64)).isOne();
  }

  /** Other instances take over a claim that is longer than {@code claim_is_live} allows. */
  @ParameterizedTest
  @ValueSource(ints = {3, 10, 45, 60, 300})
  void largeClaimCoversDownloadAndCallAndCountsAsLive(int timeout) {
    var provider =
        new SelectedProvider("any", (_, _) -> "id", Duration.ofSeconds(timeout), Duration.ZERO);
    Email email =
        new Email("a@example.com", "b@example.com", "s", "t", "h")
            .withAttachments(
                List.of(new Attachment("a.pdf", "application/pdf", new byte[9 << 20])));
    long ordinary = Math.max(15, timeout + 10);

    assertThat(LargeEmailLimits.claimLifetime(LARGE, Duration.ofSeconds(ordinary)))
        .isGreaterThan(
            LargeEmailLimits.downloadTimeout(LARGE)
                .plus(provider.maxCallTime(email))
                .plusSeconds(2))
        .isLessThan(Duration.ofSeconds(Math.max(120, 2 * ordinary)));
  }
}
