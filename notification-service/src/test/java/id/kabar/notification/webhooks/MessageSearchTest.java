package id.kabar.notification.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.when;

import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.SelectedProvider;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class MessageSearchTest {

  @Test
  void providerIsCalledOnAThreadWhoseSocketsADeadlineCanClose() {
    UUID event = UUID.randomUUID();
    var virtual = new AtomicBoolean();
    SelectedProvider provider = mock();
    when(provider.supportsLookup()).thenReturn(true);
    when(provider.findMessageId(event))
        .thenAnswer(
            _ -> {
              virtual.set(Thread.currentThread().isVirtual());
              return Optional.empty();
            });
    EmailProviders providers = mock();
    when(providers.all()).thenReturn(List.of(provider));
    MessageSearch search = spy(new MessageSearch(mock(), providers, mock(), Clock.systemUTC()));
    doReturn(List.of(event)).when(search).claim(anyInt());

    search.searchDue();

    assertThat(virtual).isTrue();
  }
}
