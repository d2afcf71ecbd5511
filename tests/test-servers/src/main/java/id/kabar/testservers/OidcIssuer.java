package id.kabar.testservers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** A real OpenID Connect issuer on loopback: the npm package {@code oidc-provider}. */
public final class OidcIssuer implements AutoCloseable {

  public static final String AUDIENCE = "https://orders.example.com";
  public static final String CLIENT_ID = "notification-service";

  /** Contains characters that a client must encode. */
  public static final String CLIENT_SECRET = "test+secret/with:symbols=";

  /** The {@code mailbox} claim of a token with Microsoft 365's scope for SMTP. */
  public static final String MAILBOX = "no-reply@toko.example";

  private final ServerProcess process;

  private OidcIssuer(ServerProcess process) {
    this.process = process;
  }

  /** Starts an issuer in the folder; skips the test if the package is not installed. */
  public static OidcIssuer start(Path folder, Duration tokenLifetime) throws IOException {
    Path modules = ExternalProgram.nodeModules();
    Path script = folder.resolve("oidc-issuer.mjs");
    try (InputStream source = OidcIssuer.class.getResourceAsStream("oidc-issuer.mjs")) {
      Files.copy(Objects.requireNonNull(source), script);
    }
    int port = Ports.free();
    ServerProcess process =
        ServerProcess.of(
            "oidc-provider",
            List.of(port),
            ServerLogs.create("oidc-provider"),
            List.of(ExternalProgram.require("node").toString(), script.toString()),
            Map.of(
                "MODULES",
                modules.toString(),
                "PORT",
                Integer.toString(port),
                "CLIENT_ID",
                CLIENT_ID,
                "CLIENT_SECRET",
                CLIENT_SECRET,
                "MAILBOX",
                MAILBOX,
                "TOKEN_SECONDS",
                Long.toString(tokenLifetime.toSeconds())),
            "issuer is listening");
    process.start();
    return new OidcIssuer(process);
  }

  public String uri() {
    return "http://127.0.0.1:" + process.port();
  }

  public String tokenUri() {
    return uri() + "/token";
  }

  /** For tests that stop or freeze the issuer. */
  public ServerProcess process() {
    return process;
  }

  /** The number of token requests so far, rejected ones included. */
  public long tokenRequests() throws IOException {
    return Files.readAllLines(process.log()).stream()
        .filter(line -> line.startsWith("token request:"))
        .count();
  }

  /**
   * Requests an RFC 9068 access token.
   *
   * @param email the value of its {@code email} claim; null for none
   */
  public String token(String audience, String scopes, @Nullable String email)
      throws IOException, InterruptedException {
    Map<String, String> form =
        new HashMap<>(
            Map.of(
                "grant_type",
                "client_credentials",
                "client_id",
                CLIENT_ID,
                "client_secret",
                CLIENT_SECRET,
                "resource",
                audience,
                "scope",
                scopes));
    if (email != null) {
      form.put("email", email);
    }
    String body =
        form.entrySet().stream()
            .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
            .collect(joining("&"));
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(tokenUri()))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString(body))
            .build();
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new IOException("The issuer rejected the token request: " + response.body());
      }
      return JsonMapper.shared().readTree(response.body()).required("access_token").asString();
    }
  }

  @Override
  public void close() {
    process.stop();
  }
}
