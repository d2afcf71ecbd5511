package id.kabar.notification.orderservice;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The latest entries of the stored list, which a failover or restore may remove from the table. */
final class RecentEntries {

  /** docs/rare-cases/restore.md states this bound. */
  static final int LIMIT = 10_000;

  private final SequencedMap<UUID, ListEntry> entries = new LinkedHashMap<>();

  synchronized void addAll(Collection<ListEntry> stored) {
    for (ListEntry entry : stored) {
      entries.putLast(entry.id(), merged(entry));
      if (entries.size() > LIMIT) {
        entries.pollFirstEntry();
      }
    }
  }

  /** Whether the entry adds something to those in memory. */
  synchronized boolean isNew(ListEntry entry) {
    return !merged(entry).equals(get(entry.id()));
  }

  synchronized @Nullable ListEntry get(UUID id) {
    return entries.get(id);
  }

  synchronized List<ListEntry> all() {
    return List.copyOf(entries.values());
  }

  private ListEntry merged(ListEntry entry) {
    return entries.getOrDefault(entry.id(), entry).merge(entry);
  }
}
