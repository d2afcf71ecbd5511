package id.kabar.notification.kafka;

import java.time.Duration;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.kafka.autoconfigure.DefaultKafkaConsumerFactoryCustomizer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.stereotype.Component;

/**
 * Gives {@code Consumer.close()} a timeout, for which Spring Kafka has no setting. A listener
 * commits its offsets and leaves its group before that call. The call itself would wait until the
 * broker ends the pending fetch, which takes up to {@code fetch-max-wait} on an idle topic.
 */
@Component
class QuickConsumerClose implements DefaultKafkaConsumerFactoryCustomizer {

  private static final Duration TIMEOUT = Duration.ofMillis(200);

  @Override
  public void customize(DefaultKafkaConsumerFactory<?, ?> factory) {
    factory.addPostProcessor(QuickConsumerClose::wrap);
  }

  @SuppressWarnings("unchecked")
  private static <K, V> Consumer<K, V> wrap(Consumer<K, V> consumer) {
    MethodInterceptor limit =
        call -> {
          if (!call.getMethod().getName().equals("close") || call.getArguments().length > 0) {
            return call.proceed();
          }
          consumer.close(CloseOptions.timeout(TIMEOUT));
          return null;
        };
    var proxy = new ProxyFactory(consumer);
    proxy.addAdvice(limit);
    return (Consumer<K, V>) proxy.getProxy();
  }
}
