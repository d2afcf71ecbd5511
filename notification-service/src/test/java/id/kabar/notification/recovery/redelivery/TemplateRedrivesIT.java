package id.kabar.notification.recovery.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.notification.event.EventTypes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@Tag("slow")
@Tag("sql")
class TemplateRedrivesIT extends RunningService {

  @Autowired TemplateRedrives redrives;

  @Test
  void emailWithoutTemplatesBlocksNothingAndIsSentOnceTheyExist() throws Exception {
    UUID order = UUID.randomUUID();
    UUID waiting = UUID.randomUUID();
    UUID later = UUID.randomUUID();
    String request =
        "{\"emailId\":\"%s\",\"kind\":\"late\",\"key\":\"k\",".formatted(UUID.randomUUID());
    String next = "{\"sequence\":2,\"previousEventId\":\"%s\",".formatted(waiting);
    publish(order, waiting, request, EventTypes.REQUESTED);
    publish(order, later, next, EventTypes.RECEIPT);

    awaitSent(later);
    awaitDeadLetter(waiting, "OPEN UNEXPECTED");
    redrives.redrive();
    assertThat(one(String.class, "select detail from dead_letter where event_id = ?", waiting))
        .endsWith("/en/late/ with subject.txt and body.txt");
    assertThat(one(Integer.class, "select attempts from dead_letter where event_id = ?", waiting))
        .isOne();
    assertThat(get("/dead-letters/" + idOf(waiting)).toString())
        .contains("\"redrivesItself\":true");

    jdbc.sql("update dead_letter set detail = 'reworded' where event_id = ?")
        .param(waiting)
        .update();
    Path kind = Files.createDirectories(TEMPLATES.resolve("en/late"));
    Files.writeString(kind.resolve("subject.txt"), "Better late");
    Files.writeString(kind.resolve("body.txt"), "Text");
    get("/email/preview?kind=late"); // reloads
    inParallel(
        4,
        () -> {
          redrives.redrive();
          return true;
        });

    awaitDeadLetter(waiting, "RESOLVED UNEXPECTED");
    assertThat(PROVIDER.callsOf(waiting))
        .singleElement()
        .matches(call -> call.getBodyAsString().contains("Better late"));
    assertThat(
            one(
                String.class,
                "select action from dead_letter_audit where letter_id = ?",
                idOf(waiting)))
        .isEqualTo("REDRIVE");
  }

  @Test
  void emailThatMayHaveBeenSentIsNotRetriedAlthoughItsTemplatesExist() {
    UUID event = UUID.randomUUID();
    jdbc.sql(
            """
            select add_to_ledger(:id, :id, 'id.kabar.OrderPaid.v1', unknown_since => now(), unknown_provider => 'unknown'),
                   open_dead_letter(:id, :id, 'UNEXPECTED', '', 1, now(), now(), false, reason => 'TEMPLATES_MISSING')
            """)
        .param("id", event)
        .query()
        .singleRow();

    redrives.redrive();

    assertThat(one(Integer.class, "select redrives from dead_letter where event_id = ?", event))
        .isZero();
  }

  private void publish(UUID order, UUID event, String start, String type) {
    records()
        .value(order.toString(), OrderPaidRecords.json(event, order).replace("{", start), type);
  }
}
