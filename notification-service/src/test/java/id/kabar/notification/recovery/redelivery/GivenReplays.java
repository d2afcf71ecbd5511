package id.kabar.notification.recovery.redelivery;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.sending.state.SendingStatus;
import id.kabar.notification.store.GivenStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.UUID;

/** Replays the dead letters of a store, without the checks of the API. */
public final class GivenReplays {

  final ReplayQueue queue;
  final ReplayJobs jobs;
  private final GivenStore store;

  public GivenReplays(GivenStore store) {
    SendingState sending = mock();
    SendingStatus active = mock();
    when(sending.status()).thenReturn(active);
    this.store = store;
    this.queue = new ReplayQueue(store.jdbc, store.statements, new SimpleMeterRegistry());
    this.jobs = new ReplayJobs(store.jdbc, store.statements, sending);
  }

  /** Returns how many dead letters were enqueued. */
  public int redrive(UUID event) {
    var request = new ReplayRequest("service", null, "outage", 500);
    return queue.replay(deadLettersOf(event), request, ReplayKind.REDRIVE, null, false);
  }

  /** Starts a job that overrides an unknown outcome, and returns its id. */
  public long force(UUID event) {
    var request = new ReplayRequest("dewi", "never sent", "all dead letters", 1);
    long job = jobs.create(ReplayKind.REPLAY, request, 1, 0, List.of());
    queue.clearUnknownOutcome(event);
    queue.replay(deadLettersOf(event), request, ReplayKind.REPLAY, job, false);
    return job;
  }

  public List<ReplayJob> list() {
    return jobs.list(null, 20);
  }

  public boolean cancel(long job) {
    return jobs.cancel(job, "dewi", null);
  }

  private List<Long> deadLettersOf(UUID event) {
    return store
        .jdbc
        .sql("select id from dead_letter where event_id = ?")
        .param(event)
        .query(Long.class)
        .list();
  }
}
