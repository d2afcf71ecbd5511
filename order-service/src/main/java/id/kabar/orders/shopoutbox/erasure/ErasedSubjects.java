package id.kabar.orders.shopoutbox.erasure;

import id.kabar.orders.shopoutbox.erasure.ErasableRows.Stored;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Which of the orders and emails in a pass's rows Kabar has erased. Each is looked up once, so that
 * a concurrent erasure cannot give two rows of one order different answers.
 */
final class ErasedSubjects {

  private final JdbcClient kabar;
  private final Set<String> seenOrders = new HashSet<>();
  private final Set<String> seenEmails = new HashSet<>();
  private final Set<String> orders = new HashSet<>();
  private final Set<String> emails = new HashSet<>();
  private final Map<String, @Nullable String> emailIds = new HashMap<>();

  ErasedSubjects(JdbcClient kabar) {
    this.kabar = kabar;
  }

  void lookUp(Set<Stored> rows) {
    lookUp(
        RowErasureSql.ERASED_ORDERS,
        rows.stream()
            .map(row -> row.report().orderNumber())
            .filter(Objects::nonNull)
            .filter(seenOrders::add),
        order -> orders.add(order.getString("number")));
    lookUp(
        RowErasureSql.EMAILS,
        rows.stream().map(Stored::email).filter(Objects::nonNull).filter(seenEmails::add),
        email -> {
          if (email.getBoolean("erased")) {
            emails.add(email.getString("email"));
          }
          emailIds.put(email.getString("email"), email.getString("ids"));
        });
  }

  private void lookUp(String sql, Stream<String> names, RowCallbackHandler found) {
    String[] unseen = names.toArray(String[]::new);
    if (unseen.length > 0) {
      kabar.sql(sql).param("names", unseen).query(found);
    }
  }

  boolean includes(Stored row) {
    lookUp(Set.of(row)); // a large payload may name its order only after the start that a page has
    return orders.contains(row.report().orderNumber()) || emails.contains(row.email());
  }

  /** Call it after {@link #includes}. */
  boolean includesOrderOf(Stored row) {
    return orders.contains(row.report().orderNumber());
  }

  /** The ids of the row's email as JSON, if they may be derived from an erased former address. */
  @Nullable String idsFromErasedAddress(Stored row) {
    lookUp(Set.of(row));
    return emailIds.get(row.email());
  }
}
