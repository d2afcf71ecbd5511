package id.kabar.notification.provider;

import static org.springframework.http.HttpHeaders.RETRY_AFTER;

import id.kabar.notification.delivery.GateTable;
import id.kabar.notification.provider.EmailNotSent.Failure;
import id.kabar.notification.provider.EmailNotSent.Failure.Kind;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.NotificationSettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.http.client.HttpCookieHandling;
import org.springframework.boot.http.client.HttpRedirects;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One call to a provider's HTTP API, and what its answer means. */
@Component
public final class HttpApi {

  private static final int LONGEST_ANSWER = 16_384;
  private static final int LONGEST_MESSAGE_ID = 200;
  private static final Pattern SECONDS = Pattern.compile("\\d+(\\.\\d+)?");

  private final RestClient http;
  private final JsonMapper json;
  private final Clock clock;

  public HttpApi(
      RestClient.Builder http,
      EmailSettings settings,
      NotificationSettings notification,
      JsonMapper json,
      Clock clock) {
    this.http =
        http.requestFactory(
                requests(settings.connectTimeout(), settings.deadline(), notification.inFlight()))
            .build();
    this.json = json;
    this.clock = clock;
  }

  /**
   * Makes calls that follow no redirect and are not repeated by themselves.
   *
   * @param silence how long the other side may say nothing
   * @param most calls at the same time
   */
  public static ClientHttpRequestFactory requests(
      Duration connectTimeout, Duration silence, int most) {
    return ClientHttpRequestFactoryBuilder.httpComponents()
        .withConnectionManagerCustomizer(
            connections -> connections.setMaxConnTotal(most).setMaxConnPerRoute(most))
        .withHttpClientCustomizer(
            client -> client.disableAutomaticRetries().disableContentCompression())
        .build(
            HttpClientSettings.defaults()
                .withTimeouts(connectTimeout, silence)
                .withCookieHandling(HttpCookieHandling.DISABLE)
                .withRedirects(HttpRedirects.DONT_FOLLOW));
  }

  /** What a provider means by an error whose name tells more than its status. */
  public interface Errors {

    /**
     * Decides on an error.
     *
     * @param byStatus what the status says
     * @param name the answer's field {@code name}; empty if it has none
     */
    Kind kind(Kind byStatus, String name);
  }

  public static URI below(URI url, String path) {
    return URI.create(url.toString().replaceFirst("/+$", "") + "/" + path.replaceFirst("^/+", ""));
  }

  /**
   * Asks a provider to accept an email.
   *
   * @param body the email in the provider's words, written as JSON
   * @param errors null if the status says it all
   * @param settings to check where no email at all is accepted
   * @return the answer's field {@code id}
   * @throws EmailNotSent unless the provider said that it accepted the email
   */
  public String post(
      URI url,
      Consumer<HttpHeaders> headers,
      Object body,
      @Nullable Errors errors,
      String settings) {
    try {
      return http.post()
          .uri(url.toString())
          .headers(headers)
          .contentType(MediaType.APPLICATION_JSON)
          .accept(MediaType.APPLICATION_JSON)
          .body(json.writeValueAsBytes(body)) // its length is known then
          .exchangeForRequiredValue((request, answer) -> accepted(answer, errors));
    } catch (EmailNotSent e) {
      throw e.failure().isOurs() ? new EmailNotSent(e.failure().toMendBy(settings)) : e;
    } catch (RuntimeException e) {
      throw translate(e);
    }
  }

  private String accepted(ClientHttpResponse answer, @Nullable Errors errors) throws IOException {
    if (answer.getStatusCode().is2xxSuccessful()) {
      return messageId(answer);
    }
    throw new EmailNotSent(failure(answer, errors));
  }

  private Failure failure(ClientHttpResponse answer, @Nullable Errors errors) throws IOException {
    int status = answer.getStatusCode().value();
    Duration pause = retryAfter(answer.getHeaders().getFirst(RETRY_AFTER), clock);
    Kind kind =
        switch (status) {
          case 401, 402, 403, 407 -> Kind.CREDENTIALS_REFUSED;
          case 404, 405 -> Kind.NOT_AN_API;
          case 408, 425, 429 -> Kind.THROTTLED;
          case 409 -> Kind.KEY_IN_FLIGHT;
          case 503 -> pause == null ? Kind.UNAVAILABLE : Kind.THROTTLED;
          default -> {
            if (answer.getStatusCode().is3xxRedirection()) {
              yield Kind.NOT_AN_API;
            }
            yield answer.getStatusCode().is4xxClientError() ? Kind.REJECTED : Kind.UNAVAILABLE;
          }
        };
    Kind exact = errors == null ? kind : errors.kind(kind, nameOf(answer));
    return Failure.answered(exact, status, pause);
  }

  /**
   * Reads the header {@code Retry-After}: seconds or a date, and often neither.
   *
   * @return the wait that is asked for, between nothing and five minutes; null if none is
   */
  static @Nullable Duration retryAfter(@Nullable String header, Clock clock) {
    if (header == null) {
      return null;
    }
    String text = header.strip();
    double millis;
    if (SECONDS.matcher(text).matches()) {
      millis = Double.parseDouble(text) * 1_000;
    } else {
      try {
        var date = ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME);
        millis = Duration.between(clock.instant(), date).toMillis();
      } catch (DateTimeException e) {
        return null;
      }
    }
    double longest = (double) GateTable.LONGEST_PAUSE.toMillis();
    return Duration.ofMillis((long) Math.ceil(Math.clamp(millis, 0.0, longest)));
  }

  /** Read as far as there is time: the status has decided already, however odd the rest is. */
  private String nameOf(ClientHttpResponse answer) {
    if (answer.getHeaders().getContentLength() > LONGEST_ANSWER) {
      return "";
    }
    try {
      JsonNode name = json.readTree(answer.getBody().readNBytes(LONGEST_ANSWER)).get("name");
      return name != null && name.isString() ? name.stringValue() : "";
    } catch (IOException | JacksonException e) {
      return "";
    }
  }

  private String messageId(ClientHttpResponse answer) throws IOException {
    byte[] body = answer.getBody().readNBytes(LONGEST_ANSWER + 1);
    JsonNode id = null;
    try {
      if (body.length > 0 && body.length <= LONGEST_ANSWER) {
        id = json.readTree(body).get("id");
      }
    } catch (JacksonException e) {
      throw notSent("answered with something else than JSON", true);
    }
    if (id == null || !id.isString() || !plausible(id.stringValue())) {
      throw notSent("answered without a message id", true);
    }
    return id.stringValue();
  }

  private static boolean plausible(String id) {
    return !id.isBlank()
        && id.length() <= LONGEST_MESSAGE_ID
        && id.chars().noneMatch(Character::isISOControl);
  }

  private static RuntimeException translate(RuntimeException thrown) {
    if (!(thrown.getCause() instanceof IOException e)) {
      return thrown;
    }
    boolean neverConnected =
        switch (e) {
          case ConnectException _, ConnectTimeoutException _ -> true;
          case NoRouteToHostException _, UnknownHostException _ -> true;
          case SSLHandshakeException _, SSLPeerUnverifiedException _ -> true;
          default -> false;
        };
    String what = neverConnected ? "cannot be connected to" : "connection lost";
    return notSent(what + " (" + e.getClass().getSimpleName() + ")", !neverConnected);
  }

  private static EmailNotSent notSent(String why, boolean outcomeUnknown) {
    return new EmailNotSent(Failure.noAnswer(why, outcomeUnknown));
  }
}
