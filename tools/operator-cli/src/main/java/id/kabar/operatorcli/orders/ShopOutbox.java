package id.kabar.operatorcli.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.OperatorCall;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

@Command(
    name = "shop-outbox",
    description = {
      "List, retry or dismiss the waiting and failed rows of the shop's outbox.",
      "The list exits with 1 if a row has failed or is late, or the table cannot be read."
    })
public final class ShopOutbox implements Callable<Integer> {

  @Mixin private OperatorCall call = new OperatorCall();

  @Option(
      names = "--retry",
      paramLabel = "ID",
      arity = "1..*",
      description = "Retry these failed rows.")
  private List<Long> retried = List.of();

  @Option(
      names = "--payload",
      paramLabel = "FILE",
      description = "With --retry of one row: its corrected JSON, or - for standard input.")
  private @Nullable Path payload;

  @Option(
      names = "--retry-all",
      description = "Retry every failed row except corrections, whose number may be mistyped.")
  private boolean retryAll;

  @Option(
      names = "--dismiss",
      paramLabel = "ID",
      arity = "1..*",
      description = "Delete these failed rows and their rejected reports. No email is sent.")
  private List<Long> dismissed = List.of();

  private boolean healthy;

  @Override
  public Integer call() {
    long actions =
        Stream.of(!retried.isEmpty(), retryAll, !dismissed.isEmpty()).filter(it -> it).count();
    if (actions > 1) {
      throw new IllegalArgumentException("Use only one of --retry, --retry-all and --dismiss.");
    }
    if (payload != null && retried.size() != 1) {
      throw new IllegalArgumentException("--payload requires --retry with exactly one id.");
    }
    if (actions == 0) {
      call.execute("/reconciliation", this::fetch, ShopOutbox::print);
      return healthy ? 0 : 1;
    }
    String corrected = payload == null ? null : read(payload);
    try (Deployment deployment = call.deployment()) {
      change(deployment.operator(OperatorApi.ORDER_SERVICE), corrected);
    }
    return 0;
  }

  /** From notification-service, which has a token for order-service. */
  private JsonNode fetch(ServiceClient notifications) {
    JsonNode json = notifications.get("/reconciliation").path("shopOutbox");
    if (json.isNull()) {
      throw new ServerFailed(
          "The shop's outbox cannot be checked, because order-service is unavailable. Run `kabar doctor`.");
    }
    var backlog = new ShopBacklog(json);
    if (!backlog.isEnabled()) {
      throw new ServerFailed(
          "Kabar reads no shop's outbox. Set orders.shop-outbox.url in order-service.");
    }
    healthy = backlog.faults().isEmpty();
    return json;
  }

  private static void print(JsonNode json) {
    var backlog = new ShopBacklog(json);
    backlog.printCounts();
    backlog.printRows();
    backlog.faults().forEach(fault -> Terminal.error("%s", fault));
  }

  private void change(ServiceClient orders, @Nullable String corrected) {
    for (long id : retried) {
      call.print(
          orders.post("/shop-outbox/" + id + "/retry", corrected),
          _ ->
              Terminal.good(
                  "Row %s is waiting again; `kabar shop-outbox` lists it if it fails.%s",
                  id,
                  corrected == null
                      ? " If its payload is gone or wrong, add `--payload FILE`."
                      : ""));
    }
    if (retryAll) {
      call.print(
          orders.post("/shop-outbox/retry", null),
          result ->
              Terminal.good(
                  "Rows that are waiting again: %s. A correction needs `--retry ID`; `kabar shop-outbox` lists the rows that still fail.",
                  result.path("rows")));
    }
    for (long id : dismissed) {
      call.print(
          orders.post("/shop-outbox/" + id + "/dismiss", null),
          _ -> Terminal.good("Dismissed row %s and its rejected report.", id));
    }
  }

  private static String read(Path file) {
    try {
      byte[] bytes =
          file.toString().equals("-") ? System.in.readAllBytes() : Files.readAllBytes(file);
      String json = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      if (json.isBlank()) {
        throw new IllegalArgumentException(
            "--payload is empty; omit it to retry the row as it is.");
      }
      return json;
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException("--payload must be encoded in UTF-8.", e);
    } catch (IOException e) {
      throw new IllegalArgumentException("--payload must be a readable file: " + file, e);
    }
  }
}
