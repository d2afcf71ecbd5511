package id.kabar.oneserver;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The databases of a server folder, in the order in which they are dumped and restored. The ledger
 * is first, so that the later dump has every event that it knows: reconciliation recovers the rest.
 */
enum Database {
  NOTIFICATIONS("notification_service"),
  ORDERS("order_service");

  private final String role;

  Database(String role) {
    this.role = role;
  }

  static List<String> dumpNames() {
    return Stream.of(values()).map(Database::dumpName).toList();
  }

  String dumpName() {
    return this + ".dump";
  }

  String container() {
    return this + "-db";
  }

  /** Inside its container, where the Unix socket requires no password. */
  String url() {
    return "postgresql:///%s?user=%s".formatted(this, role);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
