package id.kabar.testservers;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.localstack.servers.OsProcess;
import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A real Mailpit on loopback: an SMTP server that parses and keeps every message. */
public final class Mailpit implements AutoCloseable {

  private final int smtpPort = Ports.free();
  private final ServiceClient api;
  private final ServerProcess process;

  /** Starts it with its database in this folder, and returns when it is ready. */
  public Mailpit(Path folder) throws IOException {
    int httpPort = Ports.free();
    String address = "127.0.0.1:" + httpPort;
    api = ServiceClient.of(URI.create("http://" + address));
    List<String> command =
        List.of(
            ExternalProgram.require("mailpit").toString(),
            "--listen=" + address,
            "--smtp=127.0.0.1:" + smtpPort,
            "--database=" + folder.resolve("mailpit.db"),
            "--disable-version-check",
            "--smtp-disable-rdns",
            "--block-remote-css-and-fonts");
    process =
        new ServerProcess("mailpit", List.of(httpPort, smtpPort), ServerLogs.create("mailpit")) {
          @Override
          protected List<String> command() {
            return command;
          }

          @Override
          protected boolean isReady(OsProcess running) {
            return api.isHealthy("/readyz") && Ports.isHeldBy(running, smtpPort);
          }
        };
    process.diesWithThisJvm();
    process.start();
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
    process.kill();
  }
}
