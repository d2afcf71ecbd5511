package id.kabar.notification.provider.http;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.http.Fault;
import id.kabar.notification.provider.Deadline;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailNotSent.Failure;
import id.kabar.notification.provider.EmailNotSent.Failure.Kind;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.FakeProvider;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.GivenSettings;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.json.JsonMapper;

/** Each row of the classification table. */
public class HttpProviderTest {

  private static final FakeProvider PROVIDER = new FakeProvider();
  private static final Duration UNHURRIED = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(700);
  private static final Email EMAIL =
      new Email("no-reply@kabar.id", "budi@example.com", "Paid", "text", "<p>html</p>");

  private final UUID key = UUID.randomUUID();

  @BeforeEach
  void fresh() {
    PROVIDER.reset();
  }

  @AfterAll
  static void stop() {
    PROVIDER.stop();
  }

  @Test
  void theCallCarriesKeyAndMessageAndItsAnswerAnId() {
    assertThat(provider().send(key, EMAIL)).isEqualTo("message-" + key);
    var call = PROVIDER.callsOf(key).getFirst();
    assertThat(call.getHeader("Content-Type")).startsWith("application/json");
    assertThat(call.getBodyAsString())
        .isEqualTo(
            """
            {"from":"no-reply@kabar.id","to":"budi@example.com","subject":"Paid",\
            "text":"text","html":"<p>html</p>"}\
            """);
  }

  @Test
  void credentialsAndPathAreTheShopsOwn() {
    EmailProvider provider =
        provider(
            PROVIDER.url() + "/",
            UNHURRIED,
            "http.path",
            "v1/messages",
            "http.credentials-header",
            "X-Api-Key",
            "http.credentials",
            "secret\n"); // as files end

    provider.send(key, EMAIL);

    assertThat(PROVIDER.callsOf(key).getFirst().getHeader("X-Api-Key")).isEqualTo("secret");
    assertThat(GivenSettings.email("http.credentials", "secret").toString())
        .doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource({
    "301, NOT_AN_API, false",
    "307, NOT_AN_API, false",
    "400, REJECTED, false",
    "401, CREDENTIALS_REFUSED, false",
    "403, CREDENTIALS_REFUSED, false",
    "404, NOT_AN_API, false",
    "405, NOT_AN_API, false",
    "408, THROTTLED, false",
    "409, KEY_IN_FLIGHT, true",
    "410, REJECTED, false",
    "413, REJECTED, false",
    "422, REJECTED, false",
    "425, THROTTLED, false",
    "429, THROTTLED, false",
    "451, REJECTED, false",
    "500, UNAVAILABLE, true",
    "502, UNAVAILABLE, true",
    "503, UNAVAILABLE, false",
    "504, UNAVAILABLE, true",
    "599, UNAVAILABLE, true"
  })
  void aStatusSaysWhoseFaultItIsAndWhetherTheEmailMayHaveBeenAccepted(
      int status, Kind kind, boolean unknown) {
    PROVIDER.answers(aResponse().withStatus(status).withHeader("Location", "http://localhost:1/"));
    Failure failure = failure();
    assertThat(failure.kind()).isEqualTo(kind);
    assertThat(failure.status()).isEqualTo(status);
    assertThat(failure.outcomeUnknown()).isEqualTo(unknown);
    if (kind == Kind.NOT_AN_API || kind == Kind.CREDENTIALS_REFUSED) {
      assertThat(failure.countsForBreaker()).isTrue();
      assertThat(failure.why()).contains("check email.url", "email.http.credentials");
    }
  }

  @ParameterizedTest
  @CsvSource({"408, 7, PT7S", "425, 7, PT7S", "429, 7, PT7S", "503, 1.5, PT1.5S"})
  void theProviderMayAskForAPause(int status, String retryAfter, Duration pause) {
    PROVIDER.asksForAPause(status, retryAfter);
    assertThat(failure()).isEqualTo(Failure.answered(Kind.THROTTLED, status, pause));
  }

  @Test
  void theStatusDecidesHoweverSlowTheBodyIs() {
    PROVIDER.answers(
        aResponse().withStatus(422).withBody("no".repeat(99)).withChunkedDribbleDelay(99, 20_000));
    EmailProvider unhurried = provider();
    assertThat(failureOf((key, email) -> onVirtualThread(() -> unhurried.send(key, email))))
        .isEqualTo(Failure.answered(Kind.REJECTED, 422, null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "accepted", "{\"id\":", "{}", "[]", "{\"id\":7}", "{\"id\":\" \"}", "\"x\""})
  void anAnswerWithoutAMessageIdIsUnavailable(String body) {
    PROVIDER.answers(202, body);
    assertThat(failure().kind()).isEqualTo(Kind.UNAVAILABLE);
    assertThat(failure().outcomeUnknown()).isTrue();
  }

  @Test
  void anAnswerWithoutEndIsNotReadToItsEnd() {
    PROVIDER.answers(202, "{\"id\":\"" + "x".repeat(5_000_000) + "\"}");
    assertThat(failure().kind()).isEqualTo(Kind.UNAVAILABLE);
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void aBrokenConnectionIsUnavailable(Fault fault) {
    PROVIDER.fails(fault);
    assertThat(failure().kind()).isEqualTo(Kind.UNAVAILABLE);
    assertThat(failure().outcomeUnknown()).isTrue();
  }

  @Test
  void aSlowAnswerEndsAtTheDeadline() {
    PROVIDER.acceptsAfter(UNHURRIED);
    assertThatItEndsAtTheDeadline();
  }

  @Test
  void aDrippingBodyEndsAtTheDeadline() {
    PROVIDER.drips();
    assertThatItEndsAtTheDeadline();
  }

  private void assertThatItEndsAtTheDeadline() {
    long started = System.nanoTime();
    EmailProvider unhurried = provider();
    assertThat(failureOf((key, email) -> onVirtualThread(() -> unhurried.send(key, email))))
        .isEqualTo(Failure.noAnswer("No complete response within 700 ms", true));
    assertThat(Duration.ofNanos(System.nanoTime() - started))
        .isBetween(SHORT.minusMillis(50), UNHURRIED.dividedBy(2));
  }

  /** As emails are sent. */
  public static String onVirtualThread(Supplier<String> call) {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      return CompletableFuture.supplyAsync(() -> Deadline.within(SHORT, call), threads).join();
    } catch (CompletionException e) {
      throw (EmailNotSent) e.getCause();
    }
  }

  @Test
  void whatWasNeverConnectedWasNeverAccepted() throws IOException {
    int free;
    try (ServerSocket socket = new ServerSocket(0)) {
      free = socket.getLocalPort();
    }
    assertThat(failureOf(provider("http://localhost:" + free, UNHURRIED)))
        .isEqualTo(Failure.noAnswer("cannot be connected to (HttpHostConnectException)", false));
  }

  @Test
  void aCertificateThatNobodyTrustsIsNoFaultOfTheEmail() {
    var server = new WireMockServer(wireMockConfig().dynamicHttpsPort()); // it signs its own
    server.start();
    try {
      Failure failure = failureOf(provider(server.baseUrl(), UNHURRIED));
      assertThat(failure)
          .isEqualTo(Failure.noAnswer("cannot be connected to (SSLHandshakeException)", false));
      assertThat(failure.countsForBreaker()).isTrue();
    } finally {
      server.stop();
    }
  }

  @Test
  void noReasonEverNamesTheCustomer() {
    PROVIDER.answers(422, "budi@example.com is not deliverable");
    assertThat(failure().why()).isEqualTo("rejected with 422");
  }

  private Failure failure() {
    return failureOf(provider());
  }

  private Failure failureOf(EmailProvider provider) {
    EmailNotSent notSent =
        catchThrowableOfType(EmailNotSent.class, () -> provider.send(key, EMAIL));
    return notSent.failure();
  }

  private static EmailProvider provider() {
    return provider(PROVIDER.url(), UNHURRIED);
  }

  private static EmailProvider provider(String url, Duration deadline, String... more) {
    List<String> given = new ArrayList<>(List.of(more));
    given.addAll(
        List.of("url", url, "connect-timeout", "10s", "deadline", deadline.toMillis() + "ms"));
    EmailSettings settings = GivenSettings.email(given.toArray(String[]::new));
    return new HttpProvider(api(settings), settings);
  }

  public static HttpApi api(EmailSettings settings) {
    return new HttpApi(
        RestClient.builder(),
        settings,
        GivenSettings.notification(),
        JsonMapper.shared(),
        Clock.systemUTC());
  }
}
