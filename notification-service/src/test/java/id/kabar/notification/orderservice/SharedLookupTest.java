package id.kabar.notification.orderservice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import id.kabar.notification.content.compose.EmailInput;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.ParsedEvent;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(
    value = 60,
    threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // a monitor ignores interrupts
class SharedLookupTest {

  private final SharedLookup lookup = new SharedLookup(List.of(UUID.randomUUID()));
  private final List<List<UUID>> queries = new CopyOnWriteArrayList<>();

  @Test
  void oneQueryCoversTheFiveIdsOfEveryEmail() {
    List<EmailInput> inputs = EmailInput.together(List.of(resend(), resend()));

    inputs.forEach(input -> input.lookup().asOf(1, this::query));

    assertThat(queries).hasSize(1);
    assertThat(queries.getFirst())
        .hasSize(10)
        .containsAll(Listing.idsOf(inputs.getFirst().event()))
        .containsAll(Listing.idsOf(inputs.getLast().event()));
  }

  @Test
  void queriesAgainOnlyForALaterVersionOfTheList() {
    Listing first = lookup.asOf(1, this::query);
    Listing second = lookup.asOf(2, this::query);

    assertThat(second).isNotSameAs(first);
    assertThat(lookup.asOf(1, this::query)).isSameAs(second);
    assertThat(queries).hasSize(2);
  }

  @Test
  void afterAFailureNoEmailGetsTheOldListingOrWaitsForAnother() {
    Listing old = lookup.asOf(1, this::query);
    assertThatThrownBy(
            () ->
                lookup.asOf(
                    2,
                    _ -> {
                      throw new IllegalStateException("down");
                    }))
        .hasMessage("down");
    var stalled = new CompletableFuture<Listing>();
    Thread.startVirtualThread(() -> lookup.asOf(2, _ -> stalled.join()));
    await().forever().until(() -> stalled.getNumberOfDependents() > 0);

    assertThat(lookup.asOf(2, this::query)).isNotSameAs(old);
    stalled.complete(old);
  }

  private Listing query(Stream<UUID> ids) {
    queries.add(ids.toList());
    return new Listing(Map.of(), new RecentEntries());
  }

  private static ParsedEvent resend() {
    String json =
        "{\"emailId\":\"%s\",\"resendOf\":\"%s\"}".formatted(UUID.randomUUID(), UUID.randomUUID());
    return ParsedEvent.of(
        new Envelope(UUID.randomUUID(), UUID.randomUUID(), "any", json.getBytes(UTF_8)));
  }
}
