package id.kabar.notification.orderservice.attachment;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.okForContentType;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import id.kabar.support.digest.Sha256;
import java.util.Base64;
import java.util.Collections;
import java.util.UUID;

/** The routes of order-service for attachments. Every file is {@code abc}. */
public final class GivenFiles {

  /** The digest is the first example of FIPS 180-2. */
  private static final String LISTED =
      """
      {"name": "Счёт.pdf", "contentType": "application/pdf", "size": 3, "available": true,
       "sha256": "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"}""";

  public static final String PIXEL = "R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7";

  private final WireMockServer server;

  public GivenFiles(WireMockServer server) {
    this.server = server;
  }

  public void stored(UUID event, int count) {
    String files = String.join(",", Collections.nCopies(count, LISTED));
    listing(event, okJson("{\"attachments\": [" + files + "]}"));
    for (int index = 0; index < count; index++) {
      content(event, index, ok("abc").withHeader("Content-Type", "application/octet-stream"));
    }
  }

  /** The event's only file is a GIF of one pixel. */
  public void image(UUID event, String contentId) {
    byte[] gif = Base64.getDecoder().decode(PIXEL);
    listing(
        event,
        okJson(
            """
        {"attachments": [{"name": "logo.gif", "contentType": "image/gif", "size": %d, "available": true,
                          "sha256": "%s", "contentId": "%s"}]}"""
                .formatted(gif.length, Sha256.hex(gif), contentId)));
    content(event, 0, ok().withBody(gif).withHeader("Content-Type", "application/octet-stream"));
  }

  void gone(UUID event, String problem) {
    listing(
        event,
        okJson(
            """
            {"attachments": [{"name": null, "contentType": "application/pdf", "size": 3,
                              "sha256": null, "available": false}]}"""));
    content(event, 0, problem(problem));
  }

  static ResponseDefinitionBuilder problem(String name) {
    String body = "{\"type\": \"https://kabar.id/problems/" + name + "\"}";
    return okForContentType("application/problem+json", body).withStatus(410);
  }

  void message(UUID event, ResponseDefinitionBuilder response) {
    server.stubFor(get("/events/" + event + "/message").willReturn(response));
  }

  public void mime(UUID event, String email) {
    mime(event, okForContentType("message/rfc822", email));
  }

  void mime(UUID event, ResponseDefinitionBuilder response) {
    server.stubFor(get("/events/" + event + "/mime").willReturn(response));
  }

  void listing(UUID event, ResponseDefinitionBuilder response) {
    server.stubFor(get("/events/" + event + "/attachments").willReturn(response));
  }

  void content(UUID event, int index, ResponseDefinitionBuilder response) {
    server.stubFor(get("/events/" + event + "/attachments/" + index).willReturn(response));
  }
}
