package id.kabar.orders.privacy.erasure;

import id.kabar.orders.api.Problem;
import id.kabar.orders.order.OrderIdentity;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import id.kabar.support.addresses.StoredAddress;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Removes an address from the orders and emails that now have another one, and keeps the rest. */
record FormerAddresses(JdbcClient jdbc) {

  /**
   * The counts omit what an earlier erasure has done.
   *
   * @param ids with those of events, which stay the same if an order is lost and reported again
   */
  record Kept(int count, int events, int responses, List<UUID> ids) {}

  /** {@code stored} is false once the address has been replaced. */
  private record Found(
      Subject subject,
      List<UUID> eventIds,
      OffsetDateTime createdAt,
      EmailAddress current,
      ErasedAddress replacement,
      boolean stored) {}

  List<Subject> list(EmailAddress address, ExpiredOrders expired) {
    return Stream.of(
            find(address).stream().filter(Found::stored).map(Found::subject).toList(),
            expired.former(),
            inDoubt(address, expired))
        .flatMap(List::stream)
        .toList();
  }

  /** What earlier erasures have kept. Its events may still arrive with the address. */
  Kept keptBefore(EmailAddress address, ExpiredOrders expired) {
    Stream<Found> erasedAlone = find(address).stream().filter(it -> !it.stored());
    return new Kept(
        0, 0, 0, ids(erasedAlone.filter(it -> !expired.former().contains(it.subject()))));
  }

  /** For a request that does not say whether they are erased or kept. */
  void requireNone(EmailAddress address, ExpiredOrders expired) {
    List<Subject> all = list(address, expired);
    if (!all.isEmpty()) {
      throw Problem.FORMER_ADDRESS.exception(
          "The address of %s was corrected, so it may belong to another person. Nothing was erased. Repeat the request with formerOnly: true keeps such orders and emails and erases only this address from them; false erases them too and stops their emails. POST /erasures/preview lists them all."
              .formatted(all.getFirst().describe()));
    }
  }

  void requireNoDoubt(EmailAddress address, ExpiredOrders expired) {
    List<Subject> inDoubt = inDoubt(address, expired);
    if (!inDoubt.isEmpty()) {
      throw Problem.ADDRESS_IN_DOUBT.exception(
          "Order %s still has this address, because its correction failed. Nothing was erased. Correct its address, then repeat the erasure. To erase that order too, repeat it with formerOnly: false, which is --all in the CLI."
              .formatted(inDoubt.getFirst().orderNumber()));
    }
  }

  /** Needs no lock, because no new event or response gets a former address. */
  Kept erase(EmailAddress address, ExpiredOrders expired) {
    List<Found> all = find(address);
    List<Found> stored = all.stream().filter(Found::stored).toList();
    var inText = new StoredAddress(address.spellings());
    Map<String, String> patterns = Map.of("pattern", address.pattern(), "inText", inText.pattern());
    int events = stored.isEmpty() ? 0 : readdressEvents(stored, inText, patterns);
    int responses = stored.isEmpty() ? 0 : readdressResponses(stored, inText, patterns);
    UUID[] ids = stored.stream().map(it -> it.subject().id()).toArray(UUID[]::new);
    FormerAddressSql.DATA.forEach(it -> it.eraseFromNames(inText, jdbc, Map.of("ids", ids)));
    for (Found found : stored) {
      jdbc.sql(FormerAddressSql.ORDER_OR_EMAIL)
          .params(patterns)
          .param("id", found.subject().id())
          .param("current", found.current().value())
          .param("erased", found.replacement().stored())
          .update();
    }
    // Also after an earlier erasure, because the shop may still write the address into messages.
    all.forEach(found -> new MimeRecipients(jdbc, address).eraseFrom(found.subject().id()));
    // An expired order counts each time, because a restore can bring its address back.
    return new Kept(
        stored.size() + expired.former().size(),
        events,
        responses,
        Stream.concat(ids(all.stream()).stream(), expired.keptIds().stream()).distinct().toList());
  }

  private int readdressEvents(
      List<Found> oldestFirst, StoredAddress inText, Map<String, String> patterns) {
    ObjectNode deliverable = JsonMapper.shared().createObjectNode();
    for (Found found : oldestFirst) {
      UUID id = found.subject().kind() == null ? found.subject().id() : found.eventIds().getFirst();
      deliverable.put(id.toString(), found.current().forMailServers().value());
    }
    Map<String, Object> values = new HashMap<>(patterns);
    values.put("deliverable", deliverable.toString());
    values.put("since", oldestFirst.getFirst().createdAt().minus(ErasureScope.CLOCK_SKEW));
    // In the order in which events move between the tables.
    FormerAddressSql.REPLAYED_PAYLOADS.eraseFromNames(inText, jdbc, values);
    int events = jdbc.sql(FormerAddressSql.REPLAYED_EVENTS).params(values).update();
    FormerAddressSql.WAITING_PAYLOADS.eraseFromNames(inText, jdbc, values);
    events += jdbc.sql(FormerAddressSql.WAITING_EVENTS).params(values).update();
    FormerAddressSql.PUBLISHED_PAYLOADS.eraseFromNames(inText, jdbc, values);
    return events + jdbc.sql(FormerAddressSql.PUBLISHED_EVENTS).params(values).update();
  }

  private int readdressResponses(
      List<Found> stored, StoredAddress inText, Map<String, String> patterns) {
    ObjectNode current = JsonMapper.shared().createObjectNode();
    stored.forEach(it -> current.put(it.subject().id().toString(), it.current().value()));
    FormerAddressSql.RESPONSE_BODIES.eraseFromNames(
        inText, jdbc, Map.of("current", current.toString()));
    return jdbc.sql(FormerAddressSql.RESPONSES)
        .params(patterns)
        .param("current", current.toString())
        .update();
  }

  private List<Subject> inDoubt(EmailAddress address, ExpiredOrders expired) {
    Stream<UUID> own = Stream.concat(expired.own().stream(), expired.unexpired().stream());
    return jdbc.sql(FormerAddressSql.IN_DOUBT)
        .param("expired", own.toArray(UUID[]::new))
        .param("spellings", address.spellings())
        .param("pattern", address.pattern())
        .query(new DataClassRowMapper<>(Subject.class))
        .list();
  }

  private static List<UUID> ids(Stream<Found> found) {
    return found
        .flatMap(it -> Stream.concat(Stream.of(it.subject().id()), it.eventIds().stream()))
        .toList();
  }

  private List<Found> find(EmailAddress address) {
    List<Found> all = new ArrayList<>();
    jdbc.sql(FormerAddressSql.CANDIDATES)
        .param("spellings", address.spellings())
        .param("pattern", address.pattern())
        .query(
            row -> {
              Found found = read(row, address);
              var former = List.of((String[]) row.getArray("former_emails").getArray());
              if (found.stored() || former.stream().anyMatch(found.replacement()::replacesSameAs)) {
                all.add(found);
              }
            });
    return all;
  }

  private static Found read(ResultSet row, EmailAddress address) throws SQLException {
    UUID id = row.getObject("id", UUID.class);
    String number = row.getString("order_number");
    var subject = new Subject(id, number, row.getString("kind"), row.getString("key"));
    ErasedAddress erased =
        subject.kind() != null
            ? ErasedAddress.of(address, id.toString(), List.of())
            : new OrderIdentity(id, number, row.getLong("total_amount"), row.getString("currency"))
                .erase(address, row.getObject("namespace", UUID.class));
    return new Found(
        subject,
        List.of((UUID[]) row.getArray("event_ids").getArray()),
        row.getObject("created_at", OffsetDateTime.class),
        new EmailAddress(row.getString("customer_email")),
        erased,
        row.getBoolean("stored"));
  }
}
