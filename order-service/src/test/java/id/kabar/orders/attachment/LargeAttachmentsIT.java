package id.kabar.orders.attachment;

import static id.kabar.orders.api.AttachmentAccess.MAX_FILE_BYTES;
import static id.kabar.orders.attachment.GivenAttachments.bytes;
import static id.kabar.orders.attachment.GivenAttachments.field;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Requests whose files take them beyond {@code orders.api.max-body}. */
@WholeService
class LargeAttachmentsIT {

  private static final int ABOVE_MAX_BODY = 600_000;

  @Autowired Shop shop;

  private final String number = UUID.randomUUID().toString();

  @Test
  void fileArrivesByteForByteAndItsContentDecidesAnIdempotencyKey() throws IOException {
    String body = "\ufeff" + payment(field(ABOVE_MAX_BODY));
    String[] key = {"Idempotency-Key", number};

    String id = shop.post("/payments", body, key).text("id");

    assertThat(download(id)).isEqualTo(bytes(ABOVE_MAX_BODY));
    assertThat(shop.post("/payments", body.replace("\\/", "/"), key).status()).isEqualTo(201);
    assertThat(shop.post("/payments", payment(field(ABOVE_MAX_BODY + 1)), key).status())
        .isEqualTo(422);
  }

  @Test
  void restOfTheRequestKeepsItsLimit() {
    String data = ", \"data\": {\"attachments\": \"" + "x".repeat(ABOVE_MAX_BODY) + "\"}";

    Response rejected = shop.post("/payments", payment(field(1000) + data));

    assertThat(rejected.status()).isEqualTo(413);
    assertThat(rejected.text("detail")).contains("orders.api.max-body");
  }

  @Test
  void unescapedLineBreaksAreExplainedEvenWhereTheBodyIsOptional() {
    for (int size : new int[] {100, ABOVE_MAX_BODY}) {
      String body = "{" + field(size).replace("\\r\\n", "\n") + "}";

      Response rejected = shop.post("/orders/" + shop.placeOrder() + "/pay", body);

      assertThat(rejected.text("errors/0/message")).contains("line breaks of Base64");
    }
  }

  @Test
  @Tag("slow")
  void limitIsExactAndItsRejectionIsKept() throws IOException {
    Response rejected = shop.post("/payments", payment(field(MAX_FILE_BYTES + 1)));

    assertThat(rejected.status()).isEqualTo(413);
    assertThat(rejected.text("detail")).contains("5 MiB");
    assertThat(shop.get("/rejected-reports").text("reports/0/orderNumber")).isEqualTo(number);
    assertThat(download(chunked(payment(field(MAX_FILE_BYTES))).text("id")))
        .isEqualTo(bytes(MAX_FILE_BYTES));
  }

  @Test
  @Tag("slow")
  void clientThatReadsOnlyAfterItsWholeUploadGetsThe413() throws IOException {
    int size = 30_000_000;
    String chunked = "Transfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(size) + "\r\n";
    for (String framing :
        List.of(
            "Content-Length: " + size + "\r\n\r\n",
            chunked,
            "Expect: 100-continue\r\n" + chunked)) {
      try (Socket client = begin(framing)) {
        client.getOutputStream().write(new byte[size]);
        if (framing.contains("chunked")) {
          client.getOutputStream().write("\r\n0\r\n\r\n".getBytes(UTF_8));
        }

        assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
            .contains("HTTP/1.1 413", "5 MiB");
      }
    }
  }

  @Test
  void announcedSizeIsRejectedWithoutAnUpload() throws IOException {
    try (Socket client = begin("Expect: 100-continue\r\nContent-Length: 30000000\r\n\r\n")) {
      assertThat(statusLine(client)).isEqualTo("HTTP/1.1 413");
    }
  }

  @Test
  void stalledUploadsDelayNoRequestWithoutFiles() throws IOException {
    List<Socket> uploads = new ArrayList<>();
    try {
      for (int i = 0; i < 4; i++) {
        uploads.add(begin("Expect: 100-continue\r\nContent-Length: 7000000\r\n\r\n"));
        assertThat(statusLine(uploads.getLast())).isEqualTo("HTTP/1.1 100"); // it has a permit
      }

      assertThat(chunked(" ".repeat(100_000) + payment("\"notify\": true")).status())
          .isEqualTo(201);
      for (Socket upload : uploads) {
        upload.getInputStream().skipNBytes(" \r\n\r\n".length());
        assertThat(upload.getInputStream().available()).as("has timed out").isZero();
      }
    } finally {
      for (Socket upload : uploads) {
        upload.close();
      }
    }
  }

  private String payment(String fields) {
    return "{%s, \"orderNumber\": \"%s\", \"customerEmail\": \"ani@example.com\", \"totalAmount\": 1}"
        .formatted(fields, number);
  }

  private Response chunked(String body) {
    return shop.send(
        shop.request(shop.port(), "/payments")
            .header("Content-Type", "application/json")
            .POST(
                BodyPublishers.ofInputStream(
                    () -> new ByteArrayInputStream(body.getBytes(UTF_8)))));
  }

  private Socket begin(String framing) throws IOException {
    Socket client = new Socket("localhost", shop.port());
    client.setSoTimeout(30_000);
    String head =
        "POST /payments HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n";
    client.getOutputStream().write((head + framing).getBytes(UTF_8));
    return client;
  }

  private static String statusLine(Socket client) throws IOException {
    return new String(client.getInputStream().readNBytes("HTTP/1.1 200".length()), UTF_8);
  }

  private byte[] download(String order) throws IOException {
    String event = shop.inOutbox(order, "eventId").getFirst();
    URI uri = URI.create("http://localhost:" + shop.port() + "/events/" + event + "/attachments/0");
    try (InputStream content = uri.toURL().openStream()) {
      return content.readAllBytes();
    }
  }
}
