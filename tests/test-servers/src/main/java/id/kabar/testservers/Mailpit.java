package id.kabar.testservers;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.localstack.servers.Ports;
import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;

/** A real Mailpit on loopback: an SMTP server that parses and keeps every message. */
public final class Mailpit implements AutoCloseable {

  private final int smtpPort = Ports.free();
  private final ServiceClient api;
  private final Process process;

  /** Starts it with its database and log in this folder, and returns when it is ready. */
  public Mailpit(Path folder) throws IOException {
    String address = "127.0.0.1:" + Ports.free();
    api = ServiceClient.of(URI.create("http://" + address));
    process =
        new ProcessBuilder(
                ExternalProgram.require("mailpit").toString(),
                "--listen=" + address,
                "--smtp=127.0.0.1:" + smtpPort,
                "--database=" + folder.resolve("mailpit.db"),
                "--disable-version-check",
                "--smtp-disable-rdns",
                "--block-remote-css-and-fonts")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("mailpit.log").toFile())
            .start();
    try {
      Awaitility.await("Mailpit")
          .atMost(Duration.ofMinutes(2))
          .until(() -> api.isHealthy("/readyz"));
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  public int smtpPort() {
    return smtpPort;
  }

  public ServiceClient api() {
    return api;
  }

  /** Returns the complete messages to this address, newest first. */
  public List<JsonNode> messagesTo(String address) {
    return api.get("/api/v1/search?query=" + URLEncoder.encode("to:" + address, UTF_8))
        .required("messages")
        .valueStream()
        .map(summary -> api.get("/api/v1/message/" + summary.required("ID").asString()))
        .toList();
  }

  /** Returns the decoded bytes of one of a message's {@code Attachments}. */
  public byte[] content(JsonNode message, JsonNode attachment) throws IOException {
    String path =
        "/api/v1/message/%s/part/%s"
            .formatted(message.required("ID").asString(), attachment.required("PartID").asString());
    try (InputStream bytes = api.service().resolve(path).toURL().openStream()) {
      return bytes.readAllBytes();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
