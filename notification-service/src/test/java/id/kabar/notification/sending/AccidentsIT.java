package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.RunningService;
import id.kabar.notification.event.Recipient;
import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Requests that a shop did not mean: too many, or with the wrong fields. */
@Tag("slow")
class AccidentsIT extends RunningService {

  @Test
  void discardsTheWaitingEmailsOfOneKindAndPeriod() throws IOException {
    GivenRequestedEmail.withLowStock(TEMPLATES);
    suspendSending();
    List<UUID> emails = Stream.generate(() -> request("product").eventId).limit(4).toList();
    UUID receipt = records().paid();
    for (int i = 0; i < emails.size(); i++) {
      queuedAt(emails.get(i), "2026-01-01T0" + i + ":00:00Z");
    }
    queuedAt(receipt, "2026-01-01T01:30:00Z");
    String filter =
        "'kind': 'Low-Stock', 'since': '2026-01-01T01:00:00Z', 'until': '2026-01-01T03:00:00Z'";

    JsonNode planned = discard(filter + ", 'dryRun': true").expect(200).json();
    assertThat(planned.required("matched").asInt()).isEqualTo(2);
    assertThat(planned.required("newest").asString()).isEqualTo("2026-01-01T02:00:00Z");
    assertThat(discard(filter).expect(400).text()).contains("reason");
    assertThat(discard("'reason': 'loop'").expect(400).text()).contains("kind");
    assertThat(discard(filter + ", 'reason': 'loop', 'dry_run': true").status()).isEqualTo(400);
    assertThat(discard(filter + ", 'reason': 'loop'").json().required("discarded").asInt())
        .isEqualTo(2);
    assertThat(discard("'kind': 'none', 'reason': 'loop'").json().required("matched").asInt())
        .isZero();

    activateSending();
    List.of(emails.getFirst(), emails.getLast(), receipt).forEach(this::awaitSent);
    for (UUID discarded : emails.subList(1, 3)) {
      assertThat(deadLetterOf(discarded)).isEqualTo("DISCARDED WITHDRAWN");
      assertThat(PROVIDER.callsFor(discarded)).isZero();
    }
  }

  @Test
  void discardsOnlyTheEmailsWhoseEventHasTheWholeAddress() throws IOException {
    GivenRequestedEmail.withLowStock(TEMPLATES);
    suspendSending();
    List<UUID> looped =
        Stream.of(
                "a.ni+1@bücher.example",
                "A.NI+1@xn--bcher-kva.example",
                "\"a.ni+1\"@bücher.example")
            .map(to -> queued(to, "Tea"))
            .toList();
    List<UUID> others =
        Stream.of("ra.ni+1@bücher.example", "a.ni+1@bücher.example.org", "axni1@bücher.example")
            .map(to -> queued(to, "a.ni+1@bücher.example"))
            .toList();
    List<UUID> notCompared =
        List.of(queued(Recipient.WITHHELD, "Tea"), queued("budi@example.com", "\0"));
    String filter = "'kind': 'low-stock', 'reason': 'loop of a.ni+1@bücher.example', 'to': '%s'";

    for (String invalid : List.of("", " ", "a.ni", "@bücher.example", "a@b.example,c@d.example")) {
      assertThat(discard(filter.formatted(invalid)).expect(400).text())
          .contains("to: must be one address");
    }
    JsonNode planned =
        discard(filter.formatted("a.ni+1@xn--bcher-kva.example") + ", 'dryRun': true")
            .expect(200)
            .json();
    JsonNode done = discard(filter.formatted(" A.ni+1@BÜCHER.example ")).expect(200).json();
    JsonNode repeated = discard(filter.formatted("a.ni+1@bücher.example")).expect(200).json();

    assertThat(List.of(planned, done, repeated))
        .map(it -> it.get("matched") + " " + it.get("discarded") + " " + it.get("withoutAddress"))
        .containsExactly("3 0 2", "3 3 2", "0 0 2");
    assertThat(looped).map(this::deadLetterOf).containsOnly("DISCARDED WITHDRAWN");
    assertThat(one(String.class, "select string_agg(a::text, ' ') from dead_letter_audit a"))
        .contains("loop of")
        .doesNotContainIgnoringCase("a.ni");
    notCompared.forEach(
        id -> post("/waiting-emails/" + id + "/discard", "{\"reason\": \"loop\"}").expect(200));
    activateSending();
    others.forEach(this::awaitSent);
  }

  @Test
  void historyAndPreviewWarnOfAMissingField() throws IOException {
    GivenRequestedEmail.withLowStock(TEMPLATES);
    GivenRequestedEmail email = request("prodcut");

    awaitSent(email.eventId);

    assertThat(get("/orders/" + email.id).toString())
        .contains("Warning: data.product is missing or empty");
    assertThat(get("/email/preview?kind=low-stock").required("warnings").toString())
        .contains("data.product");
  }

  private GivenRequestedEmail request(String field) {
    var email = GivenRequestedEmail.standalone(UUID.randomUUID().toString());
    email.event.putObject("details").putObject("data").put(field, "Tea");
    email.publishTo(records());
    return email;
  }

  private UUID queued(String to, String mentioned) {
    var email = GivenRequestedEmail.standalone(UUID.randomUUID().toString());
    email.event.put("customerEmail", to);
    email.event.putObject("details").putObject("data").put("customerEmail", mentioned);
    email.publishTo(records());
    queuedAt(email.eventId, "now");
    return email.eventId;
  }

  private void queuedAt(UUID event, String time) {
    String update = "update inbox set since = cast(? as timestamptz) where event_id = ?";
    eventually().until(() -> jdbc.sql(update).params(time, event).update() == 1);
  }

  private ServiceClient.Response discard(String fields) {
    return post("/waiting-emails/discard", "{" + fields.replace('\'', '"') + "}");
  }
}
