package id.kabar.notification.operations.support;

import static id.kabar.notification.GivenRequestedEmail.WAREHOUSE;
import static id.kabar.notification.OrderPaidRecords.ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.RunningService;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.status.StateRow;
import id.kabar.serviceclient.ServiceClient.Response;
import id.kabar.testservers.OnlyInProof;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/** Tries each offered action as the support page does, for each row of the table of states. */
@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    coveredBy = {"AdviceTest", "SupportActionsIT"})
class OfferedActionsIT extends RunningService {

  private static final String NEW_ADDRESS = "siti@neu.example";

  @Autowired private TransactionTemplate transaction;

  private GivenRequestedEmail request;
  private UUID order;
  private UUID email;

  @BeforeEach
  void addKindAndKeepEmailsWaiting() throws IOException {
    GivenRequestedEmail.withLowStock(TEMPLATES);
    get("/email/kinds"); // reloads the templates
    suspendSending();
  }

  @AfterEach
  void removeEmails() {
    jdbc.sql(
            """
            delete from inbox where order_id = :order;
            delete from dead_letter where order_id = :order;
            delete from resend where order_id = :order;
            delete from expected_event where order_id = :order;
            delete from delivery_report where event_id = :email;
            delete from processed_event where order_id = :order
            """)
        .param("order", order)
        .param("email", email)
        .update();
  }

  @ParameterizedTest
  @CsvSource({
    "to the customer, CONFIRM_ARRIVED CORRECT_ADDRESS DISCARD MARK_HANDLED PREVIEW SEND_AGAIN",
    "to the warehouse, CONFIRM_ARRIVED CORRECT_ADDRESS DISCARD MARK_HANDLED PREVIEW SEND_AGAIN",
    "one-off resend, CONFIRM_ARRIVED CORRECT_ADDRESS DISCARD MARK_HANDLED PREVIEW SEND_AGAIN SEND_TO_CUSTOMER",
    "address in doubt, CONFIRM_ARRIVED CORRECT_ADDRESS DISCARD MARK_HANDLED PREVIEW SEND_AGAIN",
    "message, CONFIRM_ARRIVED CORRECT_ADDRESS DISCARD MARK_HANDLED PREVIEW SEND_AGAIN",
    "without a template, CONFIRM_ARRIVED CORRECT_ADDRESS DISCARD MARK_HANDLED SEND_AGAIN",
    "message without its brand, CONFIRM_ARRIVED CORRECT_ADDRESS DISCARD MARK_HANDLED SEND_AGAIN",
    "private message, CONFIRM_ARRIVED DISCARD MARK_HANDLED SEND_AGAIN",
    "expired message, CONFIRM_ARRIVED DISCARD MARK_HANDLED",
    "secret message, CONFIRM_ARRIVED DISCARD MARK_HANDLED",
    "erased, CONFIRM_ARRIVED DISCARD MARK_HANDLED"
  })
  void everyOfferedActionWorks(String circumstance, String offeredInSomeState) throws IOException {
    givenRequest(circumstance);
    Set<String> offered = new TreeSet<>();
    List<String> failures = new ArrayList<>();

    for (StateRow row : StateRow.all()) {
      store(row);
      JsonNode shown = shown();
      for (JsonNode action : shown.required("actions")) {
        store(row);
        Response response = run(action.asString(), shown);
        offered.add(action.asString());
        if (response.status() != 200) {
          failures.add(row + ", " + action + ": " + response.text());
        }
      }
    }

    assertThat(failures).isEmpty();
    assertThat(String.join(" ", offered)).isEqualTo(offeredInSomeState);
  }

  private void givenRequest(String circumstance) {
    request =
        circumstance.contains("message")
            ? GivenRequestedEmail.message(circumstance.equals("private message") ? null : "R", "Hi")
            : GivenRequestedEmail.ofOrder(
                ORDERS.paid(),
                circumstance.equals("without a template") ? "misspelt" : "low-stock",
                "k" + UUID.randomUUID(),
                circumstance.equals("to the warehouse") ? WAREHOUSE : ADDRESS);
    order = request.envelope().orderId();
    email = circumstance.equals("one-off resend") ? UUID.randomUUID() : request.eventId;
    switch (circumstance) {
      case "message without its brand" -> request.event.put("brand", "misspelt");
      case "expired message" -> request.event.put("messageBytes", 0);
      case "secret message" -> request.event.put("secret", true);
      case "erased" -> request.event.put("customerEmail", Recipient.ERASED);
      case "address in doubt" -> {
        ORDERS.hasAddress(order, ADDRESS, null, true);
        ORDERS.lists("failedCorrections", "\"INV/" + order + "\"");
      }
      default -> {}
    }
    ORDERS.requested(request);
  }

  private void store(StateRow row) {
    transaction.executeWithoutResult(_ -> replaceWith(row));
  }

  private void replaceWith(StateRow row) {
    removeEmails();
    row.store(jdbc, email, order, EventTypes.requestedType(request.event.get("kind").asString()));
    jdbc.sql(
            """
            update dead_letter set payload = :event, dead_letter_partition = 0, dead_letter_offset = 0
            where event_id = :email;

            -- The templates exist here, so the service would otherwise retry this email during the test.
            update dead_letter set last_failed_at = now() + interval '1 hour'
            where event_id = :email and reason = 'TEMPLATES_MISSING';

            insert into resend (event_id, order_id, at, operator, reason, recipient, original_id, redirected)
            select :email, :order, now() - interval '2 minutes', '', '', 'k***@kerja.example', :original, true
            where :email <> :original
            """)
        .param("event", request.envelope().data())
        .param("email", email)
        .param("order", order)
        .param("original", request.eventId)
        .update();
  }

  private JsonNode shown() {
    return get("/orders/" + order)
        .required("emails")
        .valueStream()
        .filter(each -> each.path("id").asString("").equals(email.toString()))
        .findFirst()
        .orElseThrow();
  }

  private Response run(String action, JsonNode shown) {
    String path = "/orders/" + order + "/emails/" + email;
    String again =
        "{\"key\":\"%s\",\"acceptDuplicate\":%s"
            .formatted(UUID.randomUUID(), shown.required("mayHaveArrived"));
    boolean toCustomer =
        !order.equals(request.id)
            && !shown.hasNonNull("otherRecipient")
            && !shown.required("redirected").asBoolean();
    return switch (action) {
      case "CORRECT_ADDRESS" ->
          toCustomer
              ? operator()
                  .call(
                      "POST",
                      "/orders/" + order + "/corrections",
                      Map.of("to", NEW_ADDRESS, "sendFailed", true))
              : post(path + "/send-again", again + ",\"to\":\"" + NEW_ADDRESS + "\"}");
      case "SEND_AGAIN" -> post(path + "/send-again", again + "}");
      case "SEND_TO_CUSTOMER" -> post(path + "/send-again", again + ",\"toCustomer\":true}");
      case "CONFIRM_ARRIVED" -> post(path + "/arrived", "{}");
      case "MARK_HANDLED" -> post(path + "/handled", "{}");
      case "PREVIEW" -> operator().call("GET", path + "/preview", null);
      case "DISCARD" -> post("/waiting-emails/" + email + "/discard", "{\"reason\":\"test\"}");
      default -> throw new AssertionError("This test does not know the action " + action);
    };
  }
}
