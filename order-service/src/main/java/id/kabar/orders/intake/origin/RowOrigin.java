package id.kabar.orders.intake.origin;

import static java.util.Objects.requireNonNullElse;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A row of the shop's outbox. Its times reach the event's headers, and show notification-service
 * whether its email may have been sent before a loss of data.
 *
 * @param takenAt the earliest time at which any order-service can have applied the row
 * @param takenAtIsReliable false if it is only an estimate, as for a shop that writes local time
 * @param recovered whether the row is applied again, because {@code orders} had lost it
 * @param ignoreReportedTime true if an old time in the report does not suggest that the shop has
 *     repeated it: the shop's table has all reports, or the time is only that of the row
 * @param emailIds the ids of its email and of that event, if an erasure has left them in the row
 */
public record RowOrigin(
    RowKey key,
    Instant createdAt,
    Instant takenAt,
    boolean takenAtIsReliable,
    boolean recovered,
    boolean ignoreReportedTime,
    List<UUID> emailIds)
    implements Origin {

  public RowOrigin {
    createdAt = createdAt.isBefore(takenAt) ? createdAt : takenAt; // a shop may write local time
  }

  @Override
  public Instant timeOf(@Nullable Instant reported) {
    return requireNonNullElse(reported, createdAt);
  }

  @Override
  public RowOrigin reporting(@Nullable Instant reported) {
    return new RowOrigin(
        key,
        createdAt,
        takenAt,
        takenAtIsReliable,
        recovered,
        ignoreReportedTime || reported == null,
        emailIds);
  }

  public RowOrigin withEmailIds(List<UUID> ids) {
    return new RowOrigin(
        key, createdAt, takenAt, takenAtIsReliable, recovered, ignoreReportedTime, ids);
  }

  public Map<String, String> headers() {
    Map<String, String> headers = new HashMap<>();
    if (takenAtIsReliable) {
      headers.put("kabar-taken-at", takenAt.toString());
    }
    if (recovered) {
      headers.put("kabar-recovered-from", takenAt.toString());
    }
    if (ignoreReportedTime) {
      headers.put("kabar-ignore-reported-time", "true");
    }
    return headers;
  }
}
