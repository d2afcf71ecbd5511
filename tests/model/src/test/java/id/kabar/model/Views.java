package id.kabar.model;

import static org.springframework.test.util.ReflectionTestUtils.invokeMethod;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that the list, its filters, search, the order's page and the chat alert agree on each
 * email.
 */
final class Views {

  private static final List<String> SHARED =
      List.of("state", "situation", "label", "needsAttention", "nextActor", "handled");

  private static final List<String> ROUTINE =
      List.of("ADDRESS_UNKNOWN", "BOUNCED", "SUPPRESSED", "MAILBOX_FULL");

  private final World world;

  Views(World world) {
    this.world = world;
  }

  static UUID idOf(JsonNode email) {
    return UUID.fromString(email.required("id").asString());
  }

  List<JsonNode> list(String filter) {
    return world
        .notificationService
        .get("/emails?limit=100&" + filter)
        .required("emails")
        .valueStream()
        .toList();
  }

  void check() {
    List<JsonNode> emails = list("");
    List<UUID> forAPerson = idsWith(emails, "nextActor", "PERSON");
    requireSame("needsAttention", idsWith(emails, "needsAttention", "true"), forAPerson);
    checkFilter("attention=true", forAPerson);
    for (String field : List.of("nextActor", "state")) {
      values(emails, field)
          .forEach(value -> checkFilter(field + "=" + value, idsWith(emails, field, value)));
    }
    // Pages are slow, so of the orders with nothing but sent emails only the latest is opened.
    List<JsonNode> opened =
        emails.stream()
            .filter(
                each ->
                    each.equals(emails.getFirst())
                        || !each.required("situation").asString().equals("SENT"))
            .toList();
    JsonNode deadLetters =
        world.notificationService.get("/dead-letters?state=OPEN&limit=500").required("letters");
    values(opened, "orderId").forEach(order -> checkPage(order, emails, deadLetters));
    opened.stream().filter(each -> each.hasNonNull("key")).forEach(this::checkSearch);
    if (world.link.up) { // only order-service can search the orders
      values(opened, "orderId").forEach(order -> checkMostUrgent(order, emails));
    }
    checkChart(emails);
    JsonNode provider = world.notificationService.get("/provider");
    checkPending(emails, provider);
    checkRefused(emails, provider);
    requireSame(
        "the count",
        world.notificationService.get("/emails/attention").required("emails").asInt(),
        forAPerson.size());
    requireSame("the chat alert", alertHolds(), emails.stream().anyMatch(this::needsOperator));
  }

  /** The list also has the emails that are still on their way to notification-service. */
  private void checkPending(List<JsonNode> emails, JsonNode provider) {
    List<UUID> received =
        world
            .notifications
            .jdbc()
            .sql("select event_id from inbox union select event_id from dead_letter")
            .query(UUID.class)
            .list();
    requireSame(
        "the count of waiting emails",
        provider.requiredAt("/pending/emails").asLong(),
        idsWith(emails, "nextActor", "KABAR").stream().filter(received::contains).count());
  }

  /** Limit: it reads the marks from Kabar's table, because the list does not show them. */
  private void checkRefused(List<JsonNode> emails, JsonNode provider) {
    List<UUID> marked =
        world
            .notifications
            .jdbc()
            .sql(
                "select event_id from failed_call join inbox using (event_id) where shared_at is not null")
            .query(UUID.class)
            .list();
    List<UUID> refused =
        idsWith(emails, "nextActor", "KABAR").stream().filter(marked::contains).toList();
    requireSame(
        "the count of refused emails", provider.required("refused").asInt(), refused.size());
    if (!refused.isEmpty()) {
      checkFilter("refused=true", refused);
    }
  }

  private void checkChart(List<JsonNode> emails) {
    world.notificationService.beans().destroySingleton("emailsPerDay"); // and with it, its cache
    for (JsonNode day : world.notificationService.get("/emails/daily").required("days")) {
      List<String> finished =
          emails.stream()
              .filter(
                  each ->
                      each.required("at").asString().startsWith(day.required("date").asString()))
              .filter(each -> !each.required("nextActor").asString().equals("KABAR"))
              .map(each -> each.required("state").asString())
              .filter(each -> !List.of("ERASED", "PRUNED").contains(each))
              .toList();
      long sent = finished.stream().filter(List.of("SENT", "DELIVERED")::contains).count();
      requireSame(
          "the chart's " + day + " for " + finished,
          List.of(day.required("sent").asLong(), day.required("failed").asLong()),
          List.of(sent, finished.size() - sent));
    }
  }

  private boolean needsOperator(JsonNode email) {
    return email.required("needsAttention").asBoolean()
        && (email.required("copy").asBoolean()
            || wasReplayedInDoubt(email)
            || !ROUTINE.contains(email.required("situation").asString()));
  }

  private boolean wasReplayedInDoubt(JsonNode email) {
    return world
        .notifications
        .jdbc()
        .sql("select count(overridden_unknown_since) > 0 from processed_event where event_id = ?")
        .param(idOf(email))
        .query(Boolean.class)
        .single();
  }

  private boolean wasRestored() {
    return world
        .notifications
        .jdbc()
        .sql("select count(lost_until) > 0 from ledger_checkpoint")
        .query(Boolean.class)
        .single();
  }

  /** Whether both a replay and the support page warn that another copy may have arrived. */
  boolean bouncesNeedConfirmation(List<UUID> emails) {
    return world
        .notificationService
        .get("/dead-letters?state=OPEN&limit=500")
        .required("letters")
        .valueStream()
        .filter(letter -> emails.contains(UUID.fromString(letter.required("eventId").asString())))
        .allMatch(letter -> obstacleOf(letter).equals("OUTCOME_UNKNOWN") && pageWarnsOf(letter));
  }

  private boolean pageWarnsOf(JsonNode letter) {
    return world
        .notificationService
        .get("/orders/" + letter.required("orderId").asString())
        .required("emails")
        .valueStream()
        .filter(email -> email.required("id").equals(letter.get("eventId")))
        .anyMatch(email -> email.required("mayHaveArrived").asBoolean());
  }

  private String obstacleOf(JsonNode letter) {
    return world
        .notificationService
        .get("/dead-letters/" + letter.required("id"))
        .at("/obstacle/reason")
        .asString("");
  }

  private void checkFilter(String filter, List<UUID> expected) {
    requireSame(filter, list(filter).stream().map(Views::idOf).toList(), expected);
  }

  /** The page also shows emails that notification-service has not heard of yet. */
  private void checkPage(String order, List<JsonNode> emails, JsonNode deadLetters) {
    Map<UUID, List<JsonNode>> page = new HashMap<>();
    for (JsonNode email : world.notificationService.get("/orders/" + order).required("emails")) {
      page.put(idOf(email), sharedFields(email));
      for (JsonNode letter : deadLetters) {
        if (email.required("id").equals(letter.get("eventId"))) {
          // The dead letter of a bounce shows this doubt as the obstacle to its replay.
          boolean bouncedCopy =
              Ledger.BOUNCES.contains(letter.required("cause").asString())
                  && (wasReplayedInDoubt(email)
                      || (wasRestored() && obstacleOf(letter).equals("OUTCOME_UNKNOWN")));
          requireSame(
              "the page of " + letter,
              email.required("mayHaveArrived").asBoolean(),
              letter.required("mayHaveArrived").asBoolean() || bouncedCopy);
        }
      }
      Guarantee.VIEWS_AGREE.require(
          !email.required("needsAttention").asBoolean()
              || emails.stream().anyMatch(each -> idOf(each).equals(idOf(email))),
          () -> "the list lacks " + email);
    }
    for (JsonNode email : emails) {
      if (page.containsKey(idOf(email)) || email.required("orderId").asString().equals(order)) {
        requireSame("the page of " + email, page.get(idOf(email)), sharedFields(email));
      }
    }
  }

  /** Search shows the latest resend in place of a requested email. */
  private void checkSearch(JsonNode email) {
    if (!email.required("resend").asBoolean()) {
      JsonNode found =
          world.notificationService.get("/search?q=" + idOf(email)).requiredAt("/matches/0/latest");
      requireSame("the subject in a search", found.get("subject"), email.required("subject"));
      if (!found.required("resend").asBoolean()) {
        requireSame("a search for " + email, sharedFields(found), sharedFields(email));
      }
    }
  }

  private void checkMostUrgent(String order, List<JsonNode> emails) {
    JsonNode match = world.notificationService.get("/search?q=" + order).at("/matches/0");
    if (match.isMissingNode() || match.hasNonNull("key")) {
      return; // a standalone email, or an order that a restore has lost
    }
    List<JsonNode> own =
        emails.stream().filter(each -> each.required("orderId").asString().equals(order)).toList();
    requireSame(
        "a search for the order " + order,
        match.at("/mostUrgent/nextActor").asString(""),
        Stream.of("PERSON", "KABAR", "NOBODY")
            .filter(values(own, "nextActor").toList()::contains)
            .findFirst()
            .orElseThrow());
  }

  private boolean alertHolds() {
    world.notificationService.runScheduled(type -> type.getSimpleName().endsWith("Metrics"));
    List<?> observations =
        invokeMethod(world.notificationService.beans().getBean("failureConditions"), "ofEmails");
    return JsonMapper.shared()
        .valueToTree(observations)
        .valueStream()
        .anyMatch(
            each ->
                each.required("alert").asString().equals("DEAD_LETTERS_OPEN")
                    && each.required("holds").asBoolean());
  }

  private static List<JsonNode> sharedFields(JsonNode email) {
    return SHARED.stream().map(email::required).toList();
  }

  private static Stream<String> values(List<JsonNode> emails, String field) {
    return emails.stream().map(each -> each.required(field).asString()).distinct();
  }

  private static List<UUID> idsWith(List<JsonNode> emails, String field, String value) {
    return emails.stream()
        .filter(each -> each.required(field).asString().equals(value))
        .map(Views::idOf)
        .toList();
  }

  private static void requireSame(String view, Object shown, Object listed) {
    Guarantee.VIEWS_AGREE.require(
        listed.equals(shown), () -> view + " has " + shown + ", and the list " + listed);
  }
}
