package id.kabar.notification.recovery.deliveryreports;

import static id.kabar.notification.recovery.deliveryreports.WebhookBodies.MAX_LARGE_BODIES;
import static id.kabar.notification.recovery.deliveryreports.WebhookBodies.SMALL_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.ByteArrayInputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.util.ReflectionTestUtils;

class WebhookBodiesTest {

  private static final int LIMIT = 100_000;
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final List<byte[]> handled = new ArrayList<>();
  private final WebhookBodies bodies = new WebhookBodies(MINUTE, MINUTE);

  @ParameterizedTest
  @ValueSource(ints = {0, SMALL_BYTES, SMALL_BYTES + 1, LIMIT})
  void passesABodyOnUnchanged(int size) throws Exception {
    byte[] body = new byte[size];
    new Random(size).nextBytes(body);

    bodies.read(new ByteArrayInputStream(body), LIMIT, handled::add);

    assertThat(handled).singleElement().isEqualTo(body);
  }

  @Test
  void stopsReadingSoonAfterTheLimit() throws Exception {
    read(bodies, 10 * LIMIT, handled::add);

    assertThat(handled.getFirst().length).isBetween(LIMIT + 1, LIMIT + 2 * SMALL_BYTES);
  }

  @Test
  void onlyALargeBodyNeedsAPermit() throws Exception {
    var busy = new WebhookBodies(Duration.ZERO, MINUTE);
    permitsOf(busy).drainPermits();

    read(busy, SMALL_BYTES, handled::add);
    assertThatExceptionOfType(TimeoutException.class)
        .isThrownBy(() -> read(busy, SMALL_BYTES + 1, handled::add))
        .withMessageContaining("Too many");
    assertThat(handled).hasSize(1);
  }

  @Test
  void holdsThePermitUntilTheHandlerEndsEvenIfItFails() {
    assertThatIllegalStateException()
        .isThrownBy(
            () ->
                read(
                    bodies,
                    LIMIT,
                    _ -> {
                      assertThat(permitsOf(bodies).availablePermits())
                          .isEqualTo(MAX_LARGE_BODIES - 1);
                      throw new IllegalStateException();
                    }));

    assertThat(permitsOf(bodies).availablePermits()).isEqualTo(MAX_LARGE_BODIES);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, LIMIT})
  void slowUploadEndsWhateverItsSize(int size) {
    var expired = new WebhookBodies(MINUTE, Duration.ofNanos(-1));

    assertThatExceptionOfType(SocketTimeoutException.class)
        .isThrownBy(() -> read(expired, size, handled::add));

    assertThat(permitsOf(expired).availablePermits()).isEqualTo(MAX_LARGE_BODIES);
  }

  private static void read(WebhookBodies bodies, int size, Consumer<byte[]> handler)
      throws Exception {
    bodies.read(new ByteArrayInputStream(new byte[size]), LIMIT, handler);
  }

  private static Semaphore permitsOf(WebhookBodies bodies) {
    return (Semaphore) ReflectionTestUtils.getField(bodies, "permits");
  }
}
