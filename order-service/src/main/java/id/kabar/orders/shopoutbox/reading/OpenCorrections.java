package id.kabar.orders.shopoutbox.reading;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.report.RelatedRow;
import id.kabar.orders.shopoutbox.report.RelatedRow.Kind;
import id.kabar.orders.shopoutbox.table.Ascii;
import id.kabar.orders.shopoutbox.table.OpenCorrection;
import id.kabar.orders.shopoutbox.table.Row;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the waiting and failed corrections in the whole table, without locks: applying one twice
 * changes nothing. Only the reader's thread uses it.
 */
final class OpenCorrections {

  /** The {@link Row#sequence} of each waiting one, so that not every batch loads all payloads. */
  private final Map<OpenCorrection, Object> sequences = new HashMap<>();

  /** Returns the unfinished corrections of at least these orders, by order number. */
  Map<String, List<RelatedRow>> of(Set<Object> wanted, ShopConnection shop, WaitingRows rows) {
    List<OpenCorrection> open = read(shop);
    sequences.keySet().retainAll(Set.copyOf(open));
    Map<Long, OpenCorrection> toLoad =
        open.stream()
            .filter(
                it ->
                    !it.failed()
                        && (!sequences.containsKey(it) || wanted.contains(sequences.get(it))))
            .collect(toMap(it -> it.key().id(), it -> it));
    List<RelatedRow> found = new ArrayList<>(failed(open));
    for (Row row : rows.read(List.copyOf(toLoad.keySet()))) {
      sequences.put(requireNonNull(toLoad.get(row.id())), row.sequence());
      // A misspelt type fails at its turn.
      row.as(row.hasType("correction") ? Kind.WAITING_CORRECTION : Kind.FAILED_CORRECTION)
          .ifPresent(found::add);
    }
    return found.stream().collect(groupingBy(RelatedRow::orderNumber));
  }

  static List<RelatedRow> failed(ShopConnection shop) {
    return failed(read(shop));
  }

  private static List<RelatedRow> failed(List<OpenCorrection> open) {
    return open.stream()
        .filter(it -> it.failed() && it.orderNumber() != null)
        .map(
            it ->
                new RelatedRow(
                    it.key(),
                    Ascii.unescape(requireNonNull(it.orderNumber())),
                    Kind.FAILED_CORRECTION,
                    () -> null,
                    it.failedWith(),
                    false))
        .toList();
  }

  private static List<OpenCorrection> read(ShopConnection shop) {
    return shop.sql(ShopOutboxSql.OPEN_CORRECTIONS).query(OpenCorrection.MAPPER).list();
  }
}
