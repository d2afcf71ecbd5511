package id.kabar.notification.kafka;

import id.kabar.notification.event.EventJson;
import java.nio.ByteBuffer;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.kafka.autoconfigure.DefaultKafkaConsumerFactoryCustomizer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.stereotype.Component;

/**
 * Ends each poll of each consumer after the record that fills it. Kafka's own limits count
 * compressed bytes or records, and a limit on records that is safe for the largest events would
 * make the batches of ordinary ones small.
 *
 * <p>When a deserializer throws, Kafka's client returns the records before that one, and starts the
 * next poll with it.
 */
@Component
class PollLimit implements DefaultKafkaConsumerFactoryCustomizer {

  private static final int FULL_BYTES = 2 * 1024 * 1024;

  /** Kafka's client creates the deserializers, and calls them on the thread that polls. */
  private static final ScopedValue<Poll> CURRENT = ScopedValue.newInstance();

  @Override
  public void customize(DefaultKafkaConsumerFactory<?, ?> factory) {
    factory.addPostProcessor(PollLimit::wrap);
  }

  @SuppressWarnings("unchecked")
  private static <K, V> Consumer<K, V> wrap(Consumer<K, V> consumer) {
    MethodInterceptor count =
        call ->
            call.getMethod().getName().equals("poll")
                ? ScopedValue.where(CURRENT, new Poll()).call(call::proceed)
                : call.proceed();
    var proxy = new ProxyFactory(consumer);
    proxy.addAdvice(count);
    return (Consumer<K, V>) proxy.getProxy();
  }

  private static final class Poll {

    private long bytes;
    private @Nullable Headers latest;

    @SuppressWarnings("ReferenceEquality") // a record's key and value come with the same object
    void add(Headers headers, int size) {
      if (headers != latest) {
        if (bytes >= FULL_BYTES) {
          throw new SerializationException("The poll is full");
        }
        latest = headers;
        for (Header header : headers) {
          bytes += header.key().length() + (header.value() == null ? 0 : header.value().length);
        }
      }
      bytes += size;
    }
  }

  /**
   * Named in application.yaml. Of an oversized key or value, it copies only enough to show that.
   */
  public static final class Counting extends ByteArrayDeserializer {

    @Override
    public byte[] deserialize(String topic, Headers headers, ByteBuffer data) {
      CURRENT.get().add(headers, data.remaining());
      byte[] bytes = new byte[Math.min(data.remaining(), EventJson.MAX_BYTES + 1)];
      data.get(data.position(), bytes);
      return bytes;
    }
  }
}
