package id.kabar.orders.erasure;

import id.kabar.orders.api.Problem;
import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.customer.ErasedAddress;
import id.kabar.orders.order.OrderIdentity;
import id.kabar.support.addresses.StoredAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Removes an address from the orders and emails that now have another one, and keeps the rest. */
record FormerAddresses(JdbcClient jdbc) {

  @Schema(name = "FormerlyAddressed", description = "An order, or a requested email")
  record Subject(
      UUID id, @Nullable String orderNumber, @Nullable String kind, @Nullable String key) {}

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

  List<Subject> list(EmailAddress address) {
    return Stream.concat(
            find(address).stream().filter(Found::stored).map(Found::subject),
            inDoubt(address).stream())
        .toList();
  }

  /** What earlier erasures have kept. Its events may still arrive with the address. */
  Kept keptBefore(EmailAddress address) {
    return new Kept(0, 0, 0, ids(find(address).stream().filter(it -> !it.stored())));
  }

  void requireNoDoubt(EmailAddress address) {
    List<Subject> inDoubt = inDoubt(address);
    if (!inDoubt.isEmpty()) {
      throw Problem.ADDRESS_IN_DOUBT.exception(
          "Order %s still has this address, because its correction failed. Nothing was erased. Correct its address or dismiss the failed row, then repeat the erasure."
              .formatted(inDoubt.getFirst().orderNumber()));
    }
  }

  /** Needs no lock, because no new event or response gets a former address. */
  Kept erase(EmailAddress address) {
    List<Found> all = find(address);
    List<Found> stored = all.stream().filter(Found::stored).toList();
    int events = 0;
    int responses = 0;
    for (Found found : stored) {
      Map<String, Object> values =
          Map.of(
              "id", found.subject().id(),
              "pattern", address.pattern(),
              "inText", new StoredAddress(address.spellings()).pattern(),
              "current", found.current().value(),
              "deliverable", found.current().forMailServers().value(),
              "erased", found.replacement().stored(),
              "since", found.createdAt().minus(Erasures.CLOCK_SKEW));
      // In the order in which events move between the tables.
      events += jdbc.sql(FormerAddressSql.REPLAYED_EVENTS).params(values).update();
      events += jdbc.sql(FormerAddressSql.WAITING_EVENTS).params(values).update();
      events += jdbc.sql(FormerAddressSql.PUBLISHED_EVENTS).params(values).update();
      responses += jdbc.sql(FormerAddressSql.RESPONSES).params(values).update();
      jdbc.sql(FormerAddressSql.ORDER_OR_EMAIL).params(values).update();
    }
    // Also after an earlier erasure, because the shop may still write the address into messages.
    all.forEach(found -> new MimeRecipients(jdbc, address).eraseFrom(found.subject().id()));
    return new Kept(stored.size(), events, responses, ids(all.stream()));
  }

  private List<Subject> inDoubt(EmailAddress address) {
    return jdbc.sql(FormerAddressSql.IN_DOUBT)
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
