package id.kabar.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Where each provider's API expects the recipient and the parts of an email. */
enum ProviderApi {
  HTTP("/to", "/text", "/html", "/attachments/0/content"),
  POSTMARK("/To", "/TextBody", "/HtmlBody", "/Attachments/0/Content"),
  RESEND("/to/0", "/text", "/html", "/attachments/0/content"),
  SENDGRID(
      "/personalizations/0/to/0/email",
      "/content/0/value",
      "/content/1/value",
      "/attachments/0/content"),
  SES(
      "/Destination/ToAddresses/0",
      "/Content/Simple/Body/Text/Data",
      "/Content/Simple/Body/Html/Data",
      "/Content/Simple/Attachments/0/RawContent");

  private static final byte[] ACCEPTED =
      "{\"id\": \"m\", \"MessageId\": \"m\", \"MessageID\": \"m\", \"ErrorCode\": 0}"
          .getBytes(UTF_8);

  private final String to;
  private final String text;
  private final String html;
  private final String file;

  ProviderApi(String to, String text, String html, String file) {
    this.to = to;
    this.text = text;
    this.html = html;
    this.file = file;
  }

  /** Starts a server that accepts every email in a way that all providers' adapters understand. */
  static HttpServer serve(Consumer<JsonNode> requests) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", exchange -> accept(exchange, requests));
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
    return server;
  }

  private static void accept(HttpExchange exchange, Consumer<JsonNode> requests)
      throws IOException {
    try (exchange) {
      if (exchange.getRequestMethod().equals("POST")) {
        requests.accept(JsonMapper.shared().readTree(exchange.getRequestBody()));
      }
      exchange.getResponseHeaders().put("Accept-Attachments", List.of("true"));
      exchange.getResponseHeaders().put("X-Message-Id", List.of("m"));
      exchange.sendResponseHeaders(200, ACCEPTED.length);
      exchange.getResponseBody().write(ACCEPTED);
    }
  }

  Map<String, String> settings(String url) {
    return switch (this) {
      case HTTP -> Map.of("EMAIL_PROVIDER", "http", "EMAIL_URL", url);
      case POSTMARK ->
          Map.of(
              "EMAIL_PROVIDER", "postmark",
              "EMAIL_POSTMARK_URL", url,
              "EMAIL_POSTMARK_SERVER_TOKEN", "token");
      case RESEND ->
          Map.of(
              "EMAIL_PROVIDER", "resend", "EMAIL_RESEND_URL", url, "EMAIL_RESEND_API_KEY", "re_1");
      case SENDGRID ->
          Map.of(
              "EMAIL_PROVIDER", "sendgrid",
              "EMAIL_SENDGRID_URL", url,
              "EMAIL_SENDGRID_API_KEY", "SG.1");
      case SES ->
          Map.of(
              "EMAIL_PROVIDER", "ses",
              "EMAIL_SES_URL", url,
              "EMAIL_SES_REGION", "eu-west-1",
              "EMAIL_SES_ACCESS_KEY_ID", "key",
              "EMAIL_SES_SECRET_ACCESS_KEY", "secret");
    };
  }

  String recipient(JsonNode request) {
    return request.requiredAt(to).asString();
  }

  EmailParts parts(JsonNode request) {
    JsonNode mime = request.at("/Content/Raw/Data");
    return mime.isMissingNode()
        ? EmailParts.of(
            request.requiredAt(text).asString(),
            request.requiredAt(html).asString(),
            decode(request.requiredAt(file)))
        : EmailParts.of(decode(mime));
  }

  private static byte[] decode(JsonNode base64) {
    return Base64.getDecoder().decode(base64.asString());
  }
}
