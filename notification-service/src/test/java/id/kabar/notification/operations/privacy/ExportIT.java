package id.kabar.notification.operations.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.RunningService;
import id.kabar.serviceclient.ServiceClient.Response;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The outcomes in an export of a customer's data. */
@Tag("slow")
@Tag("sql")
class ExportIT extends RunningService {

  private final Instant now = Instant.now();

  @Test
  void eachEventHasItsOutcomeInTheOrderOfTheRequest() {
    UUID failed = rejected();
    UUID sent = pay(1).getFirst();
    awaitSent(sent);
    UUID unknown = UUID.randomUUID();

    JsonNode outcomes =
        outcomes(
            event(sent, null, now),
            event(failed, null, now),
            event(unknown, null, now),
            event(unknown, null, Instant.parse("2020-01-01T00:00:00Z")));

    assertThat(outcomes.findValuesAsString("status"))
        .containsExactly("sent", "failed", "not recorded yet", "no longer recorded");
    assertThat(outcomes.at("/0/0").propertyNames()).containsOnly("status", "sentAt");
    assertThat(outcomes.at("/1/0").propertyNames()).containsOnly("status", "failedAt");
  }

  @Test
  void resendToAnotherAddressIsOmittedAndNoResendNamesItsOperator() {
    UUID receipt = UUID.randomUUID();
    UUID order = paidOrder(receipt);
    awaitSent(receipt);
    for (String request : List.of("{%s}", "{%s, \"to\": \"budi@example.com\"}")) {
      String body = request.formatted("\"reason\": \"she phoned\"");
      post("/orders/" + order + "/emails", body).orFail();
      jdbc.sql("select event_id from resend where order_id = ?")
          .param(order)
          .query(UUID.class)
          .list()
          .forEach(this::awaitSent);
      jdbc.sql("update resend set at = at - interval '2 minutes' where order_id = ?")
          .param(order)
          .update(); // resends must be a minute apart
    }

    JsonNode outcomes = outcomes(event(receipt, order, now), event(null, order, now));

    assertThat(outcomes.get(0).findValuesAsString("status")).containsExactly("sent", "sent");
    assertThat(outcomes.toString()).doesNotContain("@", "phoned", "operator");
    assertThat(outcomes.get(1)).as("a payment without an event id").isEqualTo(outcomes.get(0));
  }

  @Test
  void requiresAnOperatorAndAtMostOnePageOfCompleteEvents() {
    String tooMany = Collections.nCopies(1001, event(UUID.randomUUID(), null, now)).toString();

    assertThat(anonymous().call("POST", "/erasures/export", "{}").status()).isEqualTo(401);
    for (String events :
        List.of("null", "[null]", "[{}]", "[" + event(null, null, now) + "]", tooMany)) {
      Response response = post("/erasures/export", "{\"events\": " + events + "}");
      assertThat(response.status()).isEqualTo(400);
      assertThat(response.text()).contains("events");
    }
  }

  private JsonNode outcomes(String... events) {
    return post("/erasures/export", "{\"events\": " + List.of(events) + "}")
        .orFail()
        .json()
        .required("outcomes");
  }

  private static String event(UUID id, UUID receiptOf, Instant at) {
    return "{\"id\": \"%s\", \"receiptOf\": \"%s\", \"at\": \"%s\"}"
        .formatted(id, receiptOf, at)
        .replace("\"null\"", "null");
  }
}
