package id.kabar.notification.provider;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SelectedProviderTest {

  @Test
  void masksFileNamesThatARejectionQuotes() {
    EmailProvider quoting =
        (_, _) -> {
          throw new EmailNotSent(
              FailureReport.http(400, null, "Illegal filename 'Ani (1).exe' after a"));
        };
    var provider = new SelectedProvider("quoting", quoting, Duration.ofMinutes(1), Duration.ZERO);
    List<Attachment> files =
        Stream.of("a", "Ani", "Ani (1).exe")
            .map(name -> new Attachment(name, "text/plain", new byte[1]))
            .toList();
    Email email = new Email("a@example.com", "b@example.com", "", "", "").withAttachments(files);

    assertThatThrownBy(() -> provider.send(UUID.randomUUID(), email, () -> {}))
        .isInstanceOf(EmailNotSent.class)
        .hasMessage("HTTP 400: Illegal filename '***' after ***");
  }
}
