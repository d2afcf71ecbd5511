package id.kabar.notification.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.settings.EmailSettings;
import java.io.IOException;
import java.net.URI;
import java.security.cert.CertificateException;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.hc.core5.util.TimeValue;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.http.client.HttpCookieHandling;
import org.springframework.boot.http.client.HttpRedirects;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.stereotype.Component;
import org.springframework.util.MultiValueMap;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls a provider's HTTP API. Every call submits its body once: no retries, no redirects. */
@Component
public final class HttpApi {

  private static final int MAX_RESPONSE_BYTES = 65_536;

  /**
   * Shorter than the idle timeouts of load balancers and NAT gateways: a request on a connection
   * that they have dropped has an unknown outcome.
   */
  private static final TimeValue MAX_IDLE_TIME = TimeValue.ofSeconds(20);

  private static final Duration DEFAULT_TIMEOUT_WITHOUT_KEYS = Duration.ofSeconds(10);

  private final Duration timeoutWithoutKeys;
  private final RestClient http;
  private final JsonMapper json;
  private final Clock clock;

  HttpApi(
      RestClient.Builder http,
      EmailSettings settings,
      CallLimits limits,
      JsonMapper json,
      Clock clock,
      Environment environment) {
    this.timeoutWithoutKeys =
        Binder.get(environment)
            .bind("email.timeout", Duration.class)
            .orElseGet(() -> DEFAULT_TIMEOUT_WITHOUT_KEYS);
    this.http =
        http.requestFactory(
                requests(settings.connectTimeout(), timeoutWithoutKeys, limits.inFlight()))
            .build();
    this.json = json;
    this.clock = clock;
  }

  /**
   * For {@link EmailProvider#maxCallTime()} where every timeout is an unknown outcome: {@code
   * email.timeout} if it is set, otherwise longer than its default.
   */
  public Duration timeoutWithoutKeys() {
    return timeoutWithoutKeys;
  }

  /** Creates requests that are never retried or redirected. */
  public static ClientHttpRequestFactory requests(
      Duration connectTimeout, Duration readTimeout, int maxConnections) {
    return requests(connectTimeout, readTimeout, maxConnections, null);
  }

  /** As above, trusting the certificates of a bundle instead of the JVM's trust store. */
  public static ClientHttpRequestFactory requests(
      Duration connectTimeout, Duration readTimeout, int maxConnections, @Nullable SslBundle ssl) {
    return ClientHttpRequestFactoryBuilder.httpComponents()
        .withConnectionManagerCustomizer(
            pool ->
                pool.setConnectionFactory(ResponseLimits.CONNECTIONS)
                    .setMaxConnTotal(maxConnections)
                    .setMaxConnPerRoute(maxConnections))
        .withDefaultRequestConfigCustomizer(config -> config.setConnectionKeepAlive(MAX_IDLE_TIME))
        .withHttpClientCustomizer(
            client ->
                LargeBodies.configure(
                    client
                        .disableAutomaticRetries()
                        .disableContentCompression()
                        .addExecInterceptorFirst("limit", ResponseLimits::limitBody),
                    readTimeout))
        .build(
            HttpClientSettings.defaults()
                .withTimeouts(connectTimeout, readTimeout)
                .withSslBundle(ssl)
                .withCookieHandling(HttpCookieHandling.DISABLE)
                .withRedirects(HttpRedirects.DONT_FOLLOW));
  }

  /** Appends a path to a base URL, with exactly one slash between them. */
  public static URI below(URI url, String path) {
    return URI.create(url.toString().replaceFirst("/+$", "") + "/" + path.replaceFirst("^/+", ""));
  }

  /** Encodes a body that must be signed before {@link #submit}, without intermediate copies. */
  public static byte[] jsonBytes(JsonNode body) {
    return RequestBody.of(body, JsonMapper.shared()).toByteArray();
  }

  /**
   * Posts an email and returns the response, whatever its status.
   *
   * @param body a {@link MultiValueMap} is sent as {@code multipart/form-data}, with each {@link
   *     Attachment} as a file; a byte array unchanged; and anything else as JSON, with byte arrays
   *     in Base64
   * @param handover begins once the connection is established, before the body is complete
   * @throws EmailNotSent if there is no response, or a 2xx response is incomplete
   */
  public ApiResponse submit(
      URI url, Consumer<HttpHeaders> headers, Object body, Handover handover) {
    RequestBody content = RequestBody.of(body, json);
    var progress = new AtomicReference<>(Stage.CONNECT);
    return exchange(
        url,
        http.post()
            .uri(url.toString())
            .contentType(content.type())
            .accept(MediaType.APPLICATION_JSON)
            .headers(headers)
            .contentLength(content.length())
            .body(
                out -> {
                  progress.set(Stage.DATA);
                  content.writeTo(
                      out,
                      () -> {
                        handover.begin();
                        progress.set(Stage.HTTP_REQUEST);
                      });
                }),
        progress::get);
  }

  /**
   * Makes a GET request, for example to check credentials, and returns the response, whatever its
   * status.
   *
   * @throws EmailNotSent if there is no response
   */
  public ApiResponse get(URI url, Consumer<HttpHeaders> headers) {
    return exchange(url, http.get().uri(url).headers(headers), () -> Stage.CONNECT);
  }

  /** As {@link #get}, with the method OPTIONS. */
  public ApiResponse options(URI url, Consumer<HttpHeaders> headers) {
    return exchange(url, http.options().uri(url).headers(headers), () -> Stage.CONNECT);
  }

  private ApiResponse exchange(
      URI url, RestClient.RequestHeadersSpec<?> request, Supplier<Stage> progress) {
    try {
      return request.exchangeForRequiredValue((_, response) -> read(response));
    } catch (ResourceAccessException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      String text =
          url.getHost() + ": " + cause.getClass().getSimpleName() + ": " + cause.getMessage();
      if (progress.get() == Stage.DATA) {
        throw new EmailNotSent(
            FailureReport.noResponse(Stage.DATA, "Failed to upload the email to " + text));
      }
      if (progress.get() == Stage.HTTP_REQUEST) {
        throw new EmailNotSent(
            FailureReport.noResponse(Stage.HTTP_REQUEST, "No complete response from " + text));
      }
      boolean untrusted =
          e.contains(CertificateException.class) || cause instanceof SSLPeerUnverifiedException;
      throw new EmailNotSent(
          FailureReport.noResponse(untrusted ? Stage.TLS : Stage.CONNECT, "Cannot reach " + text)
              .withSettings("the provider's URL and the JVM's trust store"));
    }
  }

  private ApiResponse read(ClientHttpResponse response) throws IOException {
    String body;
    try {
      body = new String(response.getBody().readNBytes(MAX_RESPONSE_BYTES), UTF_8);
    } catch (IOException e) {
      if (response.getStatusCode().is2xxSuccessful()) {
        throw e;
      }
      body = "(incomplete response body)"; // the error status holds without it
    }
    HttpHeaders headers = response.getHeaders();
    return new ApiResponse(
        response.getStatusCode().value(),
        headers,
        body,
        RetryAfter.parse(headers.getFirst(HttpHeaders.RETRY_AFTER), clock));
  }
}
