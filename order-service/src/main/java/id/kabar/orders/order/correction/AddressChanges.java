package id.kabar.orders.order.correction;

import id.kabar.support.database.SqlFile;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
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
  private static final String SINCE = SqlFile.read(AddressChanges.class, "changes-since.sql");

  private static final UUID BEGINNING = new UUID(0, 0);

  /** For a reader without a cursor. Covers most late commits, and the clocks of other instances. */
  private static final Duration OVERLAP = Duration.ofMinutes(2);

  /**
   * Some changes. An order can appear on several pages.
   *
   * @param next the time from which a reader without a cursor continues
   * @param more whether the limit ended the page early
   * @param failedCorrections the order numbers of rejected correction rows
   * @param nextCursor null if the request had no cursor
   * @param unknownCursor whether the page starts at the beginning instead of the given cursor
   */
  public record Page(
      List<UUID> orderIds,
      List<UUID> eventIds,
      List<UUID> erasedOrderIds,
      List<UUID> erasedEventIds,
      Instant next,
      boolean more,
      List<String> failedCorrections,
      @Nullable UUID nextCursor,
      boolean unknownCursor) {}

  private final JdbcClient jdbc;
  private final Clock clock;

  AddressChanges(JdbcClient jdbc, Clock clock) {
    this.jdbc = jdbc;
    this.clock = clock;
  }

  /**
   * Continues after the cursor, in the order of the commits. Without one, it starts at the time, or
   * at the beginning if that is missing or impossible.
   */
  public Page page(@Nullable UUID cursor, @Nullable Instant since, @Nullable Integer limit) {
    Instant now = clock.instant();
    Instant from =
        since == null || since.isBefore(Instant.EPOCH) || since.isAfter(now)
            ? Instant.EPOCH
            : since;
    return jdbc.sql(cursor == null ? SINCE : AFTER)
        .param("cursor", cursor)
        .param("beginning", BEGINNING)
        .param("since", from.atOffset(ZoneOffset.UTC))
        .param("limit", limit == null ? 0 : limit)
        .param("now", now.atOffset(ZoneOffset.UTC))
        .param("overlap", OVERLAP.toSeconds())
        .query(
            (row, _) ->
                new Page(
                    ids(row, 1),
                    ids(row, 2),
                    ids(row, 3),
                    ids(row, 4),
                    row.getObject(5, OffsetDateTime.class).toInstant(),
                    row.getBoolean(6),
                    List.of((String[]) row.getArray(7).getArray()),
                    row.getObject(8, UUID.class),
                    row.getBoolean(9)))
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
