package id.kabar.orders.shopoutbox.reading;

import static java.util.stream.Collectors.toSet;

import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.table.Row;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Locks a batch of rows such that no earlier waiting row of their orders is left out.
 *
 * <p>A new row names its order only in its payload. The claim therefore also reads, without locks,
 * the earlier rows that other transactions hold, and leaves the later rows of those orders alone.
 */
final class Claim {

  static final int BATCH_SIZE = 200;

  /**
   * Locked rows of one order, by id. Lost rows come first, because the others may repeat them.
   *
   * @param complete false if the order has later rows that this transaction does not hold
   */
  record Sequence(List<Row> rows, boolean complete) {

    private Sequence taken() {
      List<Row> taken = rows.stream().takeWhile(row -> row.taken() != null).toList();
      return new Sequence(taken, complete && taken.size() == rows.size());
    }

    boolean hasLargeRow() {
      return rows.stream().anyMatch(Row::large);
    }
  }

  /**
   * @param backlog whether more new rows wait than a batch holds
   * @param smallRows whether its payloads are small on average
   */
  record Batch(List<Sequence> sequences, boolean backlog, boolean smallRows) {

    /** Each sequence's order number, or the id of a row without an order. */
    Set<Object> orders() {
      return sequences.stream().map(it -> it.rows().getFirst().sequence()).collect(toSet());
    }

    List<Long> untaken() {
      return sequences.stream()
          .flatMap(it -> it.rows().stream())
          .filter(row -> row.taken() == null)
          .map(Row::id)
          .toList();
    }

    /** Each sequence up to its first row that is not yet taken. */
    List<Sequence> taken() {
      return sequences.stream().map(Sequence::taken).filter(it -> !it.rows().isEmpty()).toList();
    }
  }

  /** A lost row counts as new, so that no postponed row overtakes it. */
  private record Due(long id, boolean isNew) {}

  private final ShopConnection shop;
  private final WaitingRows rows;
  private final Set<Long> skipped;
  private final Set<Long> locked = new HashSet<>();
  private final Set<Object> blocked = new HashSet<>();

  /**
   * @param skipped rows to treat as if another transaction held them
   */
  Claim(ShopConnection shop, WaitingRows rows, Set<Long> skipped) {
    this.shop = shop;
    this.rows = rows;
    this.skipped = skipped;
  }

  /** New rows come first, so that postponed rows never delay them. */
  Batch next(long now) {
    for (int limit = 2 * BATCH_SIZE + 1; ; limit *= 4) {
      // One snapshot: if it shows a row, it shows every row that was committed before.
      List<Due> due =
          shop.sql(ShopOutboxSql.DUE)
              .param("now", now)
              .param("limit", limit)
              .query(Due.class)
              .list();
      boolean backlog = due.size() > BATCH_SIZE && due.get(BATCH_SIZE).isNew();
      int end = due.size() < limit ? due.size() : limit - 1;
      int from = 0;
      while (from < end) {
        List<Long> ids =
            due.subList(from, Math.min(from + BATCH_SIZE, end)).stream().map(Due::id).toList();
        lock(ids);
        WaitingRows.Page page = rows.readPage(ids);
        int to = from + page.idsRead();
        long firstUnread =
            to < due.size() && due.get(to).isNew() ? due.get(to).id() : Long.MAX_VALUE;
        List<Sequence> sequences =
            sequencesOf(page.rows(), ids.subList(0, page.idsRead()), firstUnread);
        if (!sequences.isEmpty()) {
          return new Batch(sequences, backlog || firstUnread < Long.MAX_VALUE, page.small());
        }
        from = to;
      }
      if (due.size() < limit) {
        return new Batch(List.of(), backlog, true);
      }
    }
  }

  private List<Sequence> sequencesOf(List<Row> read, List<Long> ids, long firstUnread) {
    List<Row> candidates = new ArrayList<>(read);
    List<Long> postponed =
        postponedRowsOf(candidates, firstUnread).stream().filter(id -> !ids.contains(id)).toList();
    lock(postponed);
    candidates.addAll(rows.readPostponed(postponed));
    candidates.sort(Comparator.comparing(Row::isLost).reversed().thenComparingLong(Row::id));

    List<Sequence> sequences = new ArrayList<>();
    candidates.stream()
        .collect(Collectors.groupingBy(Row::sequence, LinkedHashMap::new, Collectors.toList()))
        .forEach(
            (sequence, all) -> {
              List<Row> held = all.stream().takeWhile(this::isAvailable).toList();
              if (held.isEmpty()) {
                blocked.add(sequence);
              } else {
                sequences.add(new Sequence(held, held.size() == all.size()));
              }
            });
    return sequences;
  }

  private void lock(List<Long> ids) {
    locked.addAll(shop.lock(ids.stream().filter(id -> !skipped.contains(id)).toList()));
  }

  private boolean isAvailable(Row row) {
    return locked.contains(row.id()) && !blocked.contains(row.sequence());
  }

  /** A collation may match more rows than asked for. They form sequences of their own. */
  private List<Long> postponedRowsOf(List<Row> candidates, long firstUnread) {
    List<String> orderNumbers =
        candidates.stream()
            .filter(this::isAvailable)
            .map(Row::orderNumber)
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    return orderNumbers.isEmpty()
        ? List.of()
        : ShopConnection.ids(
            shop.sql(ShopOutboxSql.POSTPONED)
                .param("orderNumbers", orderNumbers)
                .param("firstUnread", firstUnread));
  }
}
