package id.kabar.orders.order.correction;

import id.kabar.support.database.SqlFile;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the orders whose address was corrected or erased, and their events. */
@Component
public class AddressChanges {

  private static final String AFTER = SqlFile.read(AddressChanges.class, "changes-after.sql");

  private static final UUID BEGINNING = new UUID(0, 0);

  /**
   * Some changes. An order can appear on several pages.
   *
   * @param more whether the limit ended the page early
   * @param failedCorrections the order numbers of rejected correction rows
   * @param unknownCursor whether the page starts at the beginning instead of the given cursor
   */
  public record Page(
      List<UUID> orderIds,
      List<UUID> eventIds,
      List<UUID> erasedOrderIds,
      List<UUID> erasedEventIds,
      boolean more,
      List<String> failedCorrections,
      UUID nextCursor,
      boolean unknownCursor) {}

  private final JdbcClient jdbc;

  AddressChanges(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /** Continues after the cursor, or starts at the beginning, in the order of the commits. */
  public Page page(@Nullable UUID cursor, @Nullable Integer limit) {
    return jdbc.sql(AFTER)
        .param("cursor", cursor == null ? BEGINNING : cursor)
        .param("beginning", BEGINNING)
        .param("limit", limit == null ? 0 : limit)
        .query(
            (row, _) ->
                new Page(
                    ids(row, 1),
                    ids(row, 2),
                    ids(row, 3),
                    ids(row, 4),
                    row.getBoolean(5),
                    List.of((String[]) row.getArray(6).getArray()),
                    row.getObject(7, UUID.class),
                    row.getBoolean(8)))
        .single();
  }

  /** Skips the ids that belong to no order. */
  public List<AddressState> statesOf(List<UUID> orders) {
    return orders.isEmpty()
        ? List.of()
        : jdbc.sql(CorrectionSql.ADDRESS_STATES)
            .param("ids", orders.toArray(UUID[]::new))
            .query(new DataClassRowMapper<>(AddressState.class))
            .list();
  }

  private static List<UUID> ids(ResultSet row, int column) throws SQLException {
    return List.of((UUID[]) row.getArray(column).getArray());
  }
}
