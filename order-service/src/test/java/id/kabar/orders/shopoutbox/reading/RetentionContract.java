package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import id.kabar.orders.attachment.GivenAttachments;
import id.kabar.orders.shopoutbox.recovery.DoneRows;
import id.kabar.orders.shopoutbox.secret.SecretRows;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Secrets, payloads and done rows leave the table when they expire. */
interface RetentionContract extends ShopOutboxSteps {

  @Test
  default void secretsLeaveDoneAndFailedRowsAnHourAfterTheirCreation() {
    String secret =
        STANDALONE_EMAIL.replace("}", ", \"secret\": true, \"data\": {\"code\": \"z0ne\"}}");
    String lasting = secret.replace("true", "true, \"expiresAt\": \"2999-01-01T00:00:00Z\"");
    insert("email", "done", secret);
    insert("email", "invalid", secret.replace("true", "1"));
    insert("emial", "malformed", secret.replace("}}", ""));
    insert("email", "twice", '"' + secret.replace("\"", "\\\"") + '"');
    insert("email", "lasting", lasting);
    insert("email", "lasting-invalid", lasting.replace("@", ""));
    insert("payment", "gift", "{\"orderNumber\": \"#\", \"secret\": true}");
    shop().execute("update kabar_outbox set created_at = created_at - interval '61' minute");
    insert("email", "new", secret);
    insert("email", "new-invalid", secret.replace("@", ""));
    List<String> statuses = drain();

    assertThat(secrets().eraseExpired(connection())).isFalse();

    assertThat(column("payload").subList(0, 4)).containsOnlyNulls();
    assertThat(column("payload").subList(4, 9)).doesNotContainNull();
    assertThat(column("status")).isEqualTo(statuses).startsWith("done", "failed");
    assertThat(column("error")).startsWith("expired").asString().doesNotContain("z0ne");
    assertThat(column("warnings").getFirst()).startsWith("expiresAt has passed");
    assertThat(column("error").get(1)).contains("dismiss this row", "true or false");
    assertThat(api().get("/rejected-reports").body()).doesNotContain("z0ne");
    for (long id = 1; id <= statuses.size(); id++) {
      outbox().dismiss(id); // other tests count the reports without a key
    }
  }

  @Test
  default void secretAfterMoreFilesThanARowMayHaveLeavesItsFailedRow() {
    String files = "{" + GivenAttachments.field(reports().maxPayloadBytes() * 4 / 5) + ", ";
    String secret = "\"to\": \"ani@example.com\", \"message\": {}, \"secret\": true}";
    insert("email", "A", files + secret);
    insert("email", "B", files + secret.replace("true", "false"));
    shop()
        .execute(
            "update kabar_outbox set status = 'failed', created_at = created_at - interval '61' minute");
    SecretRows secrets = secrets();

    var more = List.of(secrets.eraseExpired(connection()), secrets.eraseExpired(connection()));

    assertThat(column("left(payload, 1)")).containsExactly(null, "{");
    assertThat(more).as("the reader polls between large rows").containsExactly(true, false);
  }

  @Test
  default void noJobBuildsATreeOfARow() {
    String paid = PAID.replace("ani", prefix() + "x");
    String data = "{\"data\": [" + "{\"a\":1},".repeat(900_000) + "{}], ";
    insertDone("payment", "A", paid);
    insertDone("correction", "A", correctionTo("budi"));
    insert("refund", "A", data + paid.substring(1));
    assertThat(drain()).endsWith("failed");
    erase(kabar().as("nobody"), true);

    long forSecrets = allocatedBy(() -> secrets().eraseExpired(connection()));
    long forErasure = allocatedBy(() -> erasures(kabar()).finish(connection()));

    assertThat(forSecrets).isLessThan(10L * data.length());
    assertThat(forErasure).isLessThan(40L * data.length());
    assertThat(column("right(payload, 500)").getLast())
        .contains("{}], ", "budi@")
        .doesNotContain("x@");
  }

  /** All bytes, including those that are garbage at once. */
  private static long allocatedBy(Runnable job) {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    job.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  @Test
  default void prunesOldDoneRowsAndThePayloadsOfOldFailedRows() {
    insertMany(600, "payment", "A", PAID);
    shop().execute("update kabar_outbox set status = 'done', due_ms = 1");
    insert("payment", "B", PAID);
    insertMany(2, "nonsense", "C", PAID);
    drain();
    shop().execute("update kabar_outbox set processed_at = '2020-01-01' where id = 602");

    assertThat(Pruner.prune(connection(), Duration.ofMinutes(30), expiredAddresses())).isTrue();
    assertThat(Pruner.prune(connection(), Duration.ofMinutes(30), expiredAddresses())).isFalse();

    assertThat(column("status")).containsExactly("done", "failed", "failed");
    var cursor = new DoneRows(0);
    Pruner.erasePayloads(connection(), cursor, Duration.ofDays(2));
    assertThat(column("payload").getFirst()).isNotNull();
    Pruner.erasePayloads(connection(), cursor, Duration.ZERO);
    assertThat(column("payload")).containsExactly(null, null, json("C", PAID));
    assertThat(outbox().retryAll()).isEqualTo(1);
  }
}
