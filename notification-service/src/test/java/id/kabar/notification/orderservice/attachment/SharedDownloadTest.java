package id.kabar.notification.orderservice.attachment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.util.ReflectionTestUtils.setField;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.ParsedEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(
    value = 60,
    threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // a monitor ignores interrupts
class SharedDownloadTest {

  private static final String MIME = "message/rfc822";

  private final List<List<UUID>> requests = new CopyOnWriteArrayList<>();
  private final ParsedEvent first = message();
  private final ParsedEvent second = message();
  private final SharedDownload download = SharedDownload.of(List.of(first, second)).getFirst();

  @Test
  void eachEmailTakesItsOwnMessageOnceAndOnlyInItsForm() {
    assertThat(take(download, second)).contains("to\n" + second.original());
    assertThat(take(download, second)).isEmpty();
    assertThat(download.take(first.original(), "application/json", this::request)).isEmpty();
    assertThat(take(download, first)).contains("to\n" + first.original());

    assertThat(requests).containsExactly(List.of(first.original(), second.original()));
  }

  @ParameterizedTest
  @CsvSource({
    "1, 9, ''",
    "2, 9, 2",
    "20, 30000, 17 3",
    "5, 204800, 2 2",
    "102, 9, 100 2",
    "2, 204801, ''"
  })
  void requestsAreBoundedAndALoneEmailMakesNone(int emails, int bytes, String sizes) {
    List<ParsedEvent> events =
        Stream.generate(() -> event("\"messageBytes\":" + bytes)).limit(emails).toList();

    List<SharedDownload> downloads = SharedDownload.of(events);
    for (int i = 0; i < emails; i++) {
      take(downloads.get(i), events.get(i));
    }

    assertThat(requests.stream().map(ids -> String.valueOf(ids.size())).collect(joining(" ")))
        .isEqualTo(sizes);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"messageBytes\":9,\"secret\":true",
        "\"messageBytes\":0",
        "\"kind\":\"template\""
      })
  void onlyTheEmailsOfARequestWaitForIt(String fields) throws Exception {
    ParsedEvent other = event(fields);
    List<SharedDownload> downloads = SharedDownload.of(List.of(first, other, second));
    var response = new CompletableFuture<Void>();
    Thread.startVirtualThread(
        () ->
            downloads
                .getFirst()
                .take(
                    first.original(),
                    MIME,
                    ids -> {
                      response.join();
                      return request(ids);
                    }));
    await().forever().until(() -> response.getNumberOfDependents() > 0);
    var waiting = new FutureTask<>(() -> take(downloads.getLast(), second));
    Thread.startVirtualThread(waiting);

    assertThat(take(downloads.get(1), other)).isEmpty();

    response.complete(null);
    assertThat(waiting.get()).isPresent();
    assertThat(requests).containsExactly(List.of(first.original(), second.original()));
  }

  @Test
  void messageIsUsableForTwoSeconds() {
    take(download, first);

    setField(download, "requestedAt", System.nanoTime() - Duration.ofMillis(2001).toNanos());

    assertThat(take(download, second)).isEmpty();
    assertThat(requests).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ID TYPE 3\nab",
        "ID TYPE -1\n",
        "ID TYPE 2147483647\n",
        "ID TYPE 1",
        "ID\n",
        "ID TYPE 1\nab",
        "<html> a 0\n"
      })
  void malformedResponseHasNoMessageAndIsNotRequestedAgain(String response) {
    byte[] body =
        response.replace("ID", first.original().toString()).replace("TYPE", MIME).getBytes(UTF_8);

    assertThat(download.take(first.original(), MIME, _ -> Optional.of(body))).isEmpty();
    assertThat(take(download, second)).isEmpty();
    assertThat(requests).isEmpty();
  }

  private Optional<String> take(SharedDownload from, ParsedEvent event) {
    return from.take(event.original(), MIME, this::request).map(it -> new String(it, UTF_8));
  }

  private Optional<byte[]> request(List<UUID> ids) {
    requests.add(ids);
    String body = ids.stream().map(id -> id + " " + MIME + " 39\nto\n" + id).collect(joining());
    return Optional.of(body.getBytes(UTF_8));
  }

  static ParsedEvent message() {
    return event("\"messageBytes\":9,\"private\":true");
  }

  private static ParsedEvent event(String fields) {
    UUID id = UUID.randomUUID();
    byte[] json = ("{" + fields + ",\"emailId\":\"" + id + "\"}").getBytes(UTF_8);
    return ParsedEvent.of(new Envelope(id, id, "any", json));
  }
}
