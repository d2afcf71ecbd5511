package id.kabar.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.model.Report.State;
import id.kabar.model.SimulatedProvider.Message;
import id.kabar.notification.provider.Email;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.http.HttpMethod;
import tools.jackson.databind.JsonNode;

/** Requests emails that the shop has written itself, and checks where their content goes. */
final class Messages {

  /** Shared, so that the erasure of one customer can affect the messages about another. */
  static final String STAFF = "staff@example.com";

  private final World world;
  private final Shop shop;
  private final Views views;
  private final Ledger ledger;

  Messages(World world, Shop shop, Views views, Ledger ledger) {
    this.world = world;
    this.shop = shop;
    this.views = views;
    this.ledger = ledger;
  }

  /**
   * It is private unless the customer has an order. Its kind has templates, which must not apply.
   */
  Report write(Customer customer) {
    return withContent(shop.request(customer, "note"));
  }

  static Report withContent(Report request) {
    request.body.remove("data");
    request.body.put("message", contentOf(request, "first"));
    return request;
  }

  /** The label is the number of another order, whose corrections and erasure must not apply. */
  Report withReference(Customer customer) {
    Report report = write(customer);
    report.body.put("reference", shop.customers().getFirst().number);
    return report;
  }

  Report toStaff(Customer customer) {
    Report report = withReference(customer);
    report.body.putAll(Map.of("to", STAFF, "customerEmail", customer.address()));
    return report;
  }

  /** Repeats the key of a message that Kabar has, with other content in the given form. */
  void rewrite(Step step, boolean asMime, Consumer<Report> entrance) {
    step.pick(all().reversed().stream().filter(each -> each.state == State.RECORDED).toList())
        .ifPresent(
            report -> {
              Map<String, Object> first = Map.copyOf(report.body);
              report.body.put("message", contentOf(report, "second"));
              entrance.accept(asMime ? MimeMessages.write(report, "second", "bulk") : report);
              report.body.putAll(first);
            });
  }

  static Map<String, String> contentOf(Report report, String version) {
    String text = tokenOf(report) + " " + version + " {{data.name}}";
    return Map.of(
        "subject", report.email + "/" + text, "text", text, "html", "<p>" + text + "</p>");
  }

  /** It starts with the token of a secret, and with the customer's marker. */
  private static String tokenOf(Report report) {
    return Expiries.tokenOf(report) + "-content";
  }

  private static boolean isPrivate(Report report) {
    return !report.body.containsKey("reference") && !report.body.containsKey("orderNumber");
  }

  private List<Report> all() {
    return shop.reports().stream().filter(each -> each.body.containsKey("message")).toList();
  }

  void check(Message message, Report report) {
    if (!report.body.containsKey("message")) {
      return;
    }
    Email email = message.content();
    Guarantee.MESSAGE_ARRIVES_AS_WRITTEN.require(
        Map.of("subject", email.subject(), "text", email.text(), "html", email.html())
                .equals(contentOf(report, "first"))
            && email.attachments().stream()
                .map(file -> new String(file.content(), UTF_8))
                .toList()
                .equals(List.of(report.customer.marker())),
        () ->
            report
                + " arrived as "
                + List.of(email.subject(), email.text(), email.html(), email.attachments()));
    Guarantee.MESSAGE_STAYS_PRIVATE.require(
        !isPrivate(report) || email.to().equals(report.text("to")),
        () -> report + " went to " + email.to());
    MimeMessages.check(
        message, report, !world.relay.eventsOf(report.email).contains(message.key()));
  }

  void checkKafka() {
    for (Report report : all()) {
      Guarantee.MESSAGE_STAYS_PRIVATE.require(
          world.kafka.since(Instant.EPOCH).stream()
              .noneMatch(each -> new String(each.value(), UTF_8).contains(tokenOf(report))),
          () -> report + " is in Kafka");
    }
  }

  void checkViews() {
    views.list("").stream()
        .filter(email -> email.required("message").asBoolean())
        .forEach(this::checkRow);
    world.withoutPrivateSubjects(this::checkPrivateMessages);
  }

  /** A subject is shown as long as its content is stored. Limit: this reads Kabar's table. */
  private void checkRow(JsonNode email) {
    Report report = shop.reportOf(ledger.nameOf(Views.idOf(email)));
    boolean stored =
        world
            .orders
            .jdbc()
            .sql(
                "select count(content) > 0 from email_request join attachment using (event_id) where key = ? and position >= 100")
            .param(email.required("key").asString())
            .query(Boolean.class)
            .single();
    boolean allowed =
        !report.body.containsKey("secret")
            && (!isPrivate(report) || world.variant().showsPrivateSubjects());
    Guarantee.MESSAGE_STAYS_PRIVATE.require(
        email.hasNonNull("subject") == (stored && allowed),
        () -> report + " is listed as " + email);
    Guarantee.VIEWS_AGREE.require(
        !stored || email.required("ccOrBcc").asBoolean() == MimeMessages.isCcOrBcc(report),
        () -> report + " is listed as " + email);
  }

  /** Neither the content nor the file's name of a private message is shown to an operator. */
  private void checkPrivateMessages() {
    if (all().stream().noneMatch(Messages::isPrivate)) {
      return;
    }
    List<String> paths = new ArrayList<>(List.of("/emails?limit=100", "/dead-letters?limit=500"));
    for (JsonNode letter : world.notificationService.get(paths.getLast()).required("letters")) {
      paths.add("/dead-letters/" + letter.required("id").asLong() + "?full=true");
    }
    for (JsonNode email : views.list("")) {
      Report report = shop.reportOf(ledger.nameOf(Views.idOf(email)));
      if (all().contains(report) && isPrivate(report)) {
        String page = "/orders/" + email.required("orderId").asString();
        paths.addAll(
            List.of(page + "?full=true", page + "/emails/" + Views.idOf(email) + "/preview"));
        if (world.link.up) {
          paths.addAll(
              List.of("/search?q=" + report.text("to"), "/orders?customer=" + report.text("to")));
        }
      }
    }
    for (String path : paths) {
      var response =
          world.notificationService.exchange(HttpMethod.GET, URI.create(path), new byte[0]);
      String shown = new String(response.getContentAsByteArray(), UTF_8);
      Guarantee.NO_ERROR.require(
          !List.of(400, 403, 500).contains(response.getStatus()), () -> path + ": " + shown);
      for (Report report : all()) {
        Guarantee.MESSAGE_STAYS_PRIVATE.require(
            !isPrivate(report) || !shown.contains(Expiries.tokenOf(report)),
            () -> path + " shows " + report + ": " + shown);
      }
    }
  }
}
