package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;

import id.kabar.notification.settings.GivenSettings;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;

class TopicsTest {

  private final TopicAdmin admin = mock();
  private final Topics topics =
      new Topics(
          GivenSettings.notification(),
          admin,
          mock(),
          mock(KafkaListenerEndpointRegistry.class, RETURNS_MOCKS),
          mock(),
          mock());

  @Test
  void areUnreachableOnlyWhileKafkaDoesNotRespond() {
    assertThat(topics.areUnreachable()).isFalse();

    doThrow(new TimeoutException()).when(admin).find(any());
    topics.poll();
    assertThat(topics.areUnreachable()).isTrue();

    doThrow(new TopicAuthorizationException("denied")).when(admin).find(any());
    topics.poll();
    assertThat(topics.areUnreachable()).isFalse();
  }
}
