package id.kabar.notification.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;

import id.kabar.notification.content.compose.GivenContent;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.settings.GivenSettings;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Test;

class NewEmailsTest {

  @Test
  void shopsCopyIsASeparateEmailWithoutTheHeaderThatThePreviousVersionReads() {
    EmailKinds kinds = new GivenContent("kinds.receipt.copy-to", "accounting@example.com").kinds;
    var event =
        new Envelope(
            UUID.randomUUID(), UUID.randomUUID(), EventTypes.RECEIPT, "{}".getBytes(UTF_8));

    List<NewEmail> emails =
        new NewEmails(kinds, mock(RETURNS_MOCKS), GivenSettings.notification(), Clock.systemUTC())
            .of(event, new RecordHeaders(), null);

    assertThat(emails)
        .extracting(each -> each.position().copyOf())
        .containsExactly(null, event.eventId());
    assertThat(emails)
        .extracting(each -> StoredHeaders.text(each.headers(), "ce_type"))
        .containsExactly(event.type(), null);
    assertThat(emails)
        .extracting(each -> StoredHeaders.type(each.headers()))
        .containsOnly(event.type());
  }
}
