package id.kabar.notification.inbox;

import id.kabar.notification.store.GivenStore;
import id.kabar.support.database.SqlFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The claim statement of version 0.14.0, for a provider with idempotency keys. */
final class ReleasedClaim {

  private static final String SQL =
      SqlFile.read(ReleasedClaim.class, "/released/c608971-claim.sql")
          .replaceAll(":large|:bulk|:secretsTurn", "false");

  private ReleasedClaim() {}

  /** Returns the status of each email that it has inspected. */
  static List<String> claimOne(GivenStore store) {
    Map<String, Object> parameters =
        new HashMap<>(
            Map.of(
                "mode",
                "ACTIVE",
                "requiredPosition",
                0L,
                "dueFrom",
                "-infinity",
                "maxSmallBytes",
                204_800));
    List.of("limit", "window", "maxRedrives").forEach(name -> parameters.put(name, 1));
    parameters.put("maxExpiries", 5);
    List.of("lifetime", "maxWait").forEach(name -> parameters.put(name, "1 hour"));
    List.of("fixedBytes", "keyWindows", "fallback").forEach(name -> parameters.put(name, "{}"));
    List.of("claim", "sendingThrough").forEach(name -> parameters.put(name, "smtp"));
    return store.statements.query(SQL, parameters, (row, _) -> row.getString("status"));
  }
}
