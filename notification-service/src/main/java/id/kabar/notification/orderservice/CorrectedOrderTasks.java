package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import id.kabar.notification.store.QueueStatements;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * The work that new entries of {@link CorrectedOrders} cause. A task commits with its entry and is
 * deleted after its work, so neither a crash nor a restore loses it. Instances may repeat it.
 *
 * <p>An erasure is repeated for two minutes, because a transaction that read the list just before
 * it may still store personal data. A trigger queues it again for a later dead letter.
 */
@Component
public class CorrectedOrderTasks {

  private static final int BATCH = 500;

  private static final String NEXT =
      """
      select id, subject, former_address, coalesce(repeat_until < now(), true) as last_run
      from corrected_order_task
      where kind = :kind and id > :after
      order by id
      limit :limit
      """;

  private static final String DELETE =
      "delete from corrected_order_task where kind = :kind and id = any(:ids)";

  /** An erasure with {@code formerOnly} that order-service has repeated after a restore. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record FormerAddress(UUID salt, String digest, Set<UUID> keptIds) {}

  /** Works on a batch of listed ids, and returns those that need another run. */
  public interface Work extends Function<List<UUID>, Collection<UUID>> {}

  private record Task(long id, UUID subject, @Nullable String formerAddress, boolean lastRun) {}

  private final QueueStatements statements;

  CorrectedOrderTasks(QueueStatements statements) {
    this.statements = statements;
  }

  /** For the erased orders, events and requested emails. */
  public void runErasures(Work work) {
    run("ERASURE", tasks -> work.apply(subjects(tasks)));
  }

  /** For the orders whose address may have changed. */
  public void runCorrections(Work work) {
    run("CORRECTION", tasks -> work.apply(subjects(tasks)));
  }

  public void runFormerAddresses(Consumer<FormerAddress> work) {
    run(
        "FORMER_ADDRESS",
        tasks -> {
          tasks.stream()
              .map(it -> JsonMapper.shared().readValue(it.formerAddress(), FormerAddress.class))
              .forEach(work);
          return Set.of();
        });
  }

  private void run(String kind, Function<List<Task>, Collection<UUID>> work) {
    List<Task> tasks = next(kind, 0);
    while (!tasks.isEmpty()) {
      Collection<UUID> unfinished = work.apply(tasks);
      Long[] done =
          tasks.stream()
              .filter(it -> it.lastRun() && !unfinished.contains(it.subject()))
              .map(Task::id)
              .toArray(Long[]::new);
      statements.update(DELETE, Map.of("kind", kind, "ids", done));
      tasks = tasks.size() < BATCH ? List.of() : next(kind, tasks.getLast().id());
    }
  }

  private List<Task> next(String kind, long after) {
    return statements.query(
        NEXT,
        Map.of("kind", kind, "after", after, "limit", BATCH),
        (row, _) ->
            new Task(
                row.getLong("id"),
                row.getObject("subject", UUID.class),
                row.getString("former_address"),
                row.getBoolean("last_run")));
  }

  private static List<UUID> subjects(List<Task> tasks) {
    return tasks.stream().map(Task::subject).distinct().toList();
  }
}
