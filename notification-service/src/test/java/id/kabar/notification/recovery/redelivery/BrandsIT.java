package id.kabar.notification.recovery.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.notification.event.EventTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.util.FileSystemUtils;

@Tag("slow")
@Tag("sql")
class BrandsIT extends RunningService {

  @Autowired TemplateRedrives redrives;

  @AfterEach
  void removeTheBrands() throws IOException {
    FileSystemUtils.deleteRecursively(TEMPLATES.resolve("brands"));
    get("/email/kinds"); // reloads
  }

  @Test
  void unknownBrandWaitsUntilItsOwnFolderExists() throws IOException {
    UUID misspelt = paid("ltae");
    UUID late = paid("late");
    awaitDeadLetter(misspelt, "OPEN UNEXPECTED");
    awaitDeadLetter(late, "OPEN UNEXPECTED");

    create("late");
    redrives.redrive();

    awaitSent(late);
    assertThat(PROVIDER.callsOf(late))
        .singleElement()
        .matches(call -> call.getBodyAsString().contains("post@late.example"));
    assertThat(PROVIDER.callsOf(misspelt)).isEmpty();
    assertThat(one(Integer.class, "select redrives from dead_letter where event_id = ?", misspelt))
        .isZero();
  }

  @Test
  void messageWaitsOnlyForItsBrand() throws IOException {
    GivenRequestedEmail message = GivenRequestedEmail.message("1042", "Thank you");
    message.event.put("brand", "late");
    ORDERS.requested(message);
    message.publishTo(records());
    awaitDeadLetter(message.eventId, "OPEN UNEXPECTED");

    create("late");
    redrives.redrive();

    awaitSent(message.eventId);
    assertThat(PROVIDER.callsOf(message.eventId))
        .singleElement()
        .matches(call -> call.getBodyAsString().contains("post@late.example"));
  }

  @Test
  void rejectedSenderSuspendsNothingAndCanBeReplayed() throws IOException {
    create("new");
    PROVIDER.answers(403, "{\"message\": \"The new.example domain is not verified\"}");

    UUID email = paid("new");

    awaitDeadLetter(email, "OPEN CREDENTIALS_REFUSED");
    assertThat(sending.refresh().refusal()).isNull();
    assertThat(get("/dead-letters/" + idOf(email)).toString()).contains("brand.properties");

    PROVIDER.accepts();
    post("/dead-letters/replay", "{\"ids\": [" + idOf(email) + "]}");
    awaitSent(email);
  }

  @Test
  void rejectedSenderOfAPrivateMessageSuspendsNothingAlthoughTheReplyIsMasked() throws IOException {
    create("new");
    PROVIDER.answers(403, "{\"message\": \"The new.example domain is not verified\"}");
    GivenRequestedEmail reset = GivenRequestedEmail.message(null, "This domain is not verified.");
    reset.event.put("brand", "new");
    ORDERS.requested(reset);

    reset.publishTo(records());

    awaitDeadLetter(reset.eventId, "OPEN CREDENTIALS_REFUSED");
    assertThat(sending.refresh().refusal()).isNull();
    assertThat(get("/dead-letters/" + idOf(reset.eventId)).toString()).contains("brand.properties");
    jdbc.sql("delete from dead_letter where event_id = ?").param(reset.eventId).update();
  }

  @Test
  void previewsAndTestEmailsTakeABrand() throws IOException {
    create("tee");

    assertThat(get("/email/preview?brand=Tee").path("from").asString())
        .isEqualTo("post@tee.example");
    assertThat(post("/email/preview", "{\"fields\": {\"brand\": \"tee\"}}").text())
        .contains("post@tee.example");
    assertThat(
            post("/email/test", "{\"to\": \"me@example.com\", \"brand\": \"tea\"}")
                .expect(400)
                .text())
        .contains("brands/tea/brand.properties", "the brands are tee");
  }

  private void create(String brand) throws IOException {
    Path folder = Files.createDirectories(TEMPLATES.resolve("brands/" + brand));
    Files.writeString(folder.resolve("brand.properties"), "from=post@" + brand + ".example");
    assertThat(get("/email/kinds").path("brands").toString()).contains(brand);
  }

  private UUID paid(String brand) {
    UUID order = ORDERS.paid();
    UUID event = UUID.randomUUID();
    String json = OrderPaidRecords.json(event, order).replace("{", "{\"brand\":\"" + brand + "\",");
    records().value(order.toString(), json, EventTypes.RECEIPT);
    return event;
  }
}
