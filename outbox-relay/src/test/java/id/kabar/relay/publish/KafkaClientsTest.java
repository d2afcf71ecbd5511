package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import id.kabar.relay.Settings;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ssl.SslBundle;

/** A certificate that was renewed in its file. */
class KafkaClientsTest {

  @Test
  void newConnectionHasTheCertificateThatIsThereNow() {
    SslBundle old = mock(SslBundle.class);
    SslBundle renewed = mock(SslBundle.class);
    AtomicReference<SslBundle> file = new AtomicReference<>(old);
    Map<String, Object> settings = Map.of(KafkaClients.CERTIFICATES, old);
    KafkaClients clients = new KafkaClients(settings, settings, Settings.defaults(), file::get);

    file.set(renewed);

    assertThat(clients.current(settings)).containsEntry(KafkaClients.CERTIFICATES, renewed);
  }
}
