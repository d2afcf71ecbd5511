package id.kabar.notification.orderservice;

import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.oauth.ClientCredentials;
import id.kabar.notification.oauth.OAuthClient;
import id.kabar.notification.oauth.TokenUnavailable;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.settings.SslBundleSetting;
import id.kabar.support.database.TransactionHeartbeat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.converter.HttpMessageConversionException;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.stereotype.Component;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.UnknownContentTypeException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls order-service with the configured credentials, and reports why that fails. */
@Component
public class OrderServiceClient {

  private static final Logger log = LoggerFactory.getLogger(OrderServiceClient.class);

  private static final Duration ISSUER_TIMEOUT = Duration.ofSeconds(10);

  /** RFC 6750. An HTTP client that rejects a header quotes its value. */
  private static final Pattern BEARER_TOKEN = Pattern.compile("[\\w.~+/-]+=*");

  private static final int MAX_CONNECTIONS = 64;
  private static final int MAX_PROBLEM_BYTES = 8192;

  /** Templates show a decimal as the shop wrote it; as a double, 15000000.00 would be 1.5E7. */
  private static final JacksonJsonHttpMessageConverter JSON =
      new JacksonJsonHttpMessageConverter(
          JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS));

  private final OrderServiceSettings settings;
  private final String baseUrl;
  private final @Nullable SslBundle ssl;
  private final @Nullable ClientCredentials credentials;
  private final Map<Duration, RestClient> clientsByTimeout = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable String> failure = new AtomicReference<>();

  OrderServiceClient(OrderServiceSettings settings, SslBundles bundles, InstantSource clock) {
    this.settings = settings;
    this.baseUrl = settings.url().replaceFirst("/+$", "");
    this.ssl =
        SslBundleSetting.resolve(bundles, "notification.orders.ssl-bundle", settings.sslBundle());
    SslBundle issuerSsl =
        SslBundleSetting.resolve(
            bundles, "notification.orders.oauth2.ssl-bundle", settings.oauth2().sslBundle());
    OAuthClient client = settings.oauth2().client();
    this.credentials =
        client == null
            ? null
            : new ClientCredentials(client, http(ISSUER_TIMEOUT, issuerSsl), clock);
  }

  /** Why the latest request failed; empty if it succeeded or none was made. */
  public Optional<String> failure() {
    return Optional.ofNullable(failure.get());
  }

  /**
   * Sends a GET request and maps the JSON response, ignoring unknown fields.
   *
   * @param timeout a constant; applies separately to obtaining a token, connecting and reading
   * @param uriTemplate path and query, such as <code>/orders/{id}</code>
   * @throws OrderServiceException unless the response is 2xx with a body of that type
   */
  public <T> T get(Class<T> type, Duration timeout, String uriTemplate, Object... variables) {
    return read(response -> response.requiredBody(type), timeout, uriTemplate, variables);
  }

  /**
   * As {@link #get}, for a list. order-service returns an empty list instead of HTTP 404, so that
   * status is a temporary failure here.
   */
  public <T> T list(Class<T> type, Duration timeout, String uriTemplate, Object... variables) {
    return read(
        response -> {
          try {
            return response.requiredBody(type);
          } catch (OrderServiceException e) {
            throw e.status() == 404 ? notOrderService() : e;
          }
        },
        timeout,
        uriTemplate,
        variables);
  }

  /** As {@link #get}, for bytes. The media type distinguishes them from a proxy's own page. */
  public byte[] download(
      String mediaType, Duration timeout, String uriTemplate, Object... variables) {
    return read(response -> bytesOf(response, mediaType), timeout, uriTemplate, variables);
  }

  /**
   * As {@link #download}, for a request that only saves time. It returns nothing after any failure,
   * and does not change {@link #failure}: the requests that replace it report the cause.
   */
  public Optional<byte[]> tryDownload(
      String mediaType, Duration timeout, String uriTemplate, Object... variables) {
    try {
      return Optional.of(
          request(response -> bytesOf(response, mediaType), null, timeout, uriTemplate, variables));
    } catch (OrderServiceException e) {
      log.debug("Request {} failed: {}", uriTemplate, e.getMessage());
      return Optional.empty();
    }
  }

  private static byte[] bytesOf(RestClient.ResponseSpec response, String mediaType) {
    ResponseEntity<byte[]> entity = response.toEntity(byte[].class);
    byte[] body = entity.getBody();
    if (body == null
        || !MediaType.valueOf(mediaType)
            .equalsTypeAndSubtype(entity.getHeaders().getContentType())) {
      throw new OrderServiceException(
          0,
          "the response of order-service is not " + mediaType + "; check notification.orders.url");
    }
    return body;
  }

  private <T> T read(
      Function<RestClient.ResponseSpec, T> reader,
      Duration timeout,
      String uriTemplate,
      Object... variables) {
    try {
      T body = request(reader, null, timeout, uriTemplate, variables);
      recordSuccess();
      return body;
    } catch (OrderServiceException e) {
      switch (e.status()) {
        case 400, 404, 409, 410 -> recordSuccess(); // concerns only this request
        default -> recordFailure(e);
      }
      throw e;
    }
  }

  /**
   * Sends a POST request with a JSON body. The caller reports its failure, which says nothing about
   * reading.
   *
   * @throws OrderServiceException unless the response is 2xx
   */
  public void post(Object body, Duration timeout, String uriTemplate, Object... variables) {
    request(response -> response.toEntity(JsonNode.class), body, timeout, uriTemplate, variables);
  }

  /**
   * Whether a request gets HTTP 403. Its result does not change {@link #failure}.
   *
   * @param body of a POST request; null for GET
   */
  boolean isForbidden(@Nullable Object body, Duration timeout, String path) {
    try {
      request(response -> response.toEntity(JsonNode.class), body, timeout, path);
      return false;
    } catch (OrderServiceException e) {
      return e.status() == 403;
    }
  }

  private <T> T request(
      Function<RestClient.ResponseSpec, T> read,
      @Nullable Object body,
      Duration timeout,
      String uriTemplate,
      Object... variables) {
    RestClient.RequestBodySpec request =
        clientsByTimeout
            .computeIfAbsent(timeout, this::jsonClient)
            .method(body == null ? HttpMethod.GET : HttpMethod.POST)
            .uri(baseUrl + uriTemplate, variables);
    if (body != null) {
      request.contentType(MediaType.APPLICATION_JSON).body(body);
    }
    try {
      RestClient.ResponseSpec result =
          request
              .headers(headers -> authenticate(headers, timeout))
              .retrieve()
              .onStatus(
                  status -> !status.is2xxSuccessful(),
                  (_, response) -> {
                    throw rejected(response);
                  });
      return TransactionHeartbeat.during(() -> read.apply(result));
    } catch (ResourceAccessException e) {
      throw new OrderServiceException(
          0,
          "order-service is unreachable ("
              + e.getMostSpecificCause()
              + "); check it and notification.orders.url"
              + (e.contains(SSLException.class) ? " and .ssl-bundle" : ""));
    } catch (TokenUnavailable e) {
      String message =
          "no token for order-service ("
              + e.getMessage()
              + "); check the issuer and notification.orders.oauth2.*";
      throw e.isPermanent()
          ? OrderServiceException.withoutCredentials(message)
          : new OrderServiceException(0, message);
    } catch (RestClientException | HttpMessageConversionException | IllegalStateException e) {
      throw new OrderServiceException(
          0, "the response of order-service " + describe(e) + "; check notification.orders.url");
    }
  }

  private static OrderServiceException notOrderService() {
    return new OrderServiceException(
        0, "HTTP 404 from a server that is not order-service; check notification.orders.url");
  }

  /** Omits the exception's message: a JSON parser quotes the body, which contains customer data. */
  private static String describe(RuntimeException unreadable) {
    return switch (NestedExceptionUtils.getMostSpecificCause(unreadable)) {
      case IllegalStateException _ -> "is empty";
      case UnknownContentTypeException _ -> "is not JSON";
      case StreamReadException _ -> "contains invalid JSON";
      case IOException _ -> "was interrupted or timed out";
      case Throwable other -> "has unexpected content (" + other.getClass().getSimpleName() + ")";
    };
  }

  private void authenticate(HttpHeaders headers, Duration timeout) {
    if (credentials != null) {
      headers.setBearerAuth(credentials.token(timeout));
    } else if (settings.tokenFile() != null) {
      headers.setBearerAuth(readToken(settings.tokenFile()));
    }
  }

  private static String readToken(Path file) {
    try {
      String token = Files.readString(file).strip();
      if (!BEARER_TOKEN.matcher(token).matches()) {
        throw OrderServiceException.withoutCredentials(
            "notification.orders.token-file must contain one API key or token and nothing else");
      }
      return token;
    } catch (IOException e) {
      // The message of a missing file is its name, which may be a key in the wrong setting.
      throw OrderServiceException.withoutCredentials(
          "notification.orders.token-file cannot be read ("
              + e.getClass().getSimpleName()
              + "); set it to the path of a readable file");
    }
  }

  private OrderServiceException rejected(ClientHttpResponse response) throws IOException {
    int status = response.getStatusCode().value();
    MediaType type = response.getHeaders().getContentType();
    if (status == 404 && (type == null || !type.getSubtype().endsWith("json"))) {
      // A proxy's 404 must not count as "no such order", which fails an email permanently.
      return notOrderService();
    }
    String advice =
        switch (status) {
          case 401 -> "; " + adviceOnToken();
          case 403 ->
              "; an API key needs the scope orders:read, and a token also orders:all; secret emails and private messages need emails:secrets too";
          case 500, 503 -> field(response, "databaseError").map(error -> ". " + error).orElse("");
          default -> "";
        };
    return new OrderServiceException(
        status,
        "order-service returned HTTP " + status + advice,
        status == 409 || status == 410 ? problem(response) : null);
  }

  private static @Nullable String problem(ClientHttpResponse response) throws IOException {
    return field(response, "type")
        .map(type -> type.substring(type.lastIndexOf('/') + 1))
        .orElse(null);
  }

  private static Optional<String> field(ClientHttpResponse problem, String name)
      throws IOException {
    return Optional.ofNullable(
        StoredEvent.of(problem.getBody().readNBytes(MAX_PROBLEM_BYTES)).text(name));
  }

  private String adviceOnToken() {
    if (credentials != null) {
      return "check that notification.orders.oauth2.* yields a JWT with the issuer and audience that order-service expects";
    }
    return settings.tokenFile() == null
        ? "it requires an API key or a token: set notification.orders.token-file, or notification.orders.oauth2.token-uri and .client-secret"
        : "the token in notification.orders.token-file is expired or invalid; an API key needs its hash in order-service's orders.access.keys";
  }

  private void recordSuccess() {
    if (failure.getAndSet(null) != null) {
      log.info("Requests to order-service succeed again");
    }
  }

  private void recordFailure(OrderServiceException e) {
    if (e.status() == 401 && credentials != null) {
      credentials.invalidate();
    }
    if (!e.getMessage().equals(failure.getAndSet(e.getMessage()))) {
      log.warn("Request to order-service failed: {}", e.getMessage());
    }
  }

  private RestClient jsonClient(Duration timeout) {
    return http(timeout, ssl)
        .configureMessageConverters(
            converters -> converters.registerDefaults().withJsonConverter(JSON))
        .build();
  }

  /** Not Spring Boot's builder, whose observations would record URLs that contain addresses. */
  private static RestClient.Builder http(Duration timeout, @Nullable SslBundle ssl) {
    return RestClient.builder()
        .requestFactory(HttpApi.requests(timeout, timeout, MAX_CONNECTIONS, ssl));
  }
}
