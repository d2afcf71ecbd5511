package id.kabar.notification.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

class SelectedProviderTest {

  @Test
  void redirectedMimeMessageNamesOnlyTheTestMailbox() {
    RawEmailProvider smtp = mock();
    var sent = ArgumentCaptor.forClass(RawEmail.class);

    new SelectedProvider("smtp", smtp, Duration.ofMinutes(1), Duration.ZERO, "test@toko.example")
        .send(
            UUID.randomUUID(),
            GivenMime.email("To: ani@example.com\nCc: budi@example.com\n\nHalo"),
            Handover.NONE);

    verify(smtp).sendRaw(any(), sent.capture(), any());
    assertThat(sent.getValue().to()).isEqualTo("test@toko.example");
    assertThat(GivenMime.text(sent.getValue().message()))
        .isEqualTo(
            GivenMime.HEAD
                + "To: test@toko.example\nX-Kabar-Original-To: ani@example.com\n\nHalo\n");
  }

  @Test
  void sizeOfAMimeMessageExtendsTheTimeLimitAsFilesDo() {
    RawEmail email = GivenMime.email("\n" + "a".repeat(1024 * 1024));

    assertThat(SelectedProvider.maxCallTime(Duration.ofSeconds(3), email).toSeconds())
        .isEqualTo(11);
  }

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
