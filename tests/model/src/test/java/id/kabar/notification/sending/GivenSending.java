package id.kabar.notification.sending;

import static org.springframework.test.util.ReflectionTestUtils.getField;
import static org.springframework.test.util.ReflectionTestUtils.setField;

import id.kabar.notification.content.compose.EmailInput;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Claims;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.inbox.Lane;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.sending.Drafts.Draft;
import id.kabar.notification.sending.state.Route;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendingMode;
import id.kabar.notification.sending.state.SendingState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** The steps of the send loop, which a test takes one at a time on its own thread. */
public final class GivenSending {

  private static final int LIMIT = 100;

  private final BeanFactory service;

  /** Drafts are composed at the claim, so that any steps can come between a draft and its call. */
  private record Waiting(Job job, @Nullable Draft draft) {}

  private final Map<ClaimedEmail, Waiting> waiting = new HashMap<>();

  public GivenSending(BeanFactory service) {
    this.service = service;
  }

  public void enqueue(List<NewEmail> emails) {
    service.getBean(Inbox.class).enqueue(emails);
  }

  public List<ClaimedEmail> claim() {
    SendingMode mode = service.getBean(SendingState.class).refresh().mode();
    List<Job> jobs =
        Stream.of(Lane.values()).flatMap(lane -> Job.of(claim(lane, mode)).stream()).toList();
    for (Job job : jobs) {
      Route route = service.getBean(Routes.class).choose(job.email());
      Draft draft = service.getBean(Drafts.class).composeAhead(job, route, Integer.MAX_VALUE);
      waiting.put(job.email(), new Waiting(job, draft));
    }
    return jobs.stream().map(Job::email).toList();
  }

  private List<ClaimedEmail> claim(Lane lane, SendingMode mode) {
    Claims claims = service.getBean(Claims.class);
    Claimer claimer = service.getBean(Claimer.class);
    return switch (mode) {
      case ACTIVE -> claims.claim(claimer.request(lane, LIMIT));
      case PROBING -> claims.claimProbe(claimer.request(lane, 1));
      case SUSPENDED -> claims.claimUntriedProbe(claimer.request(lane, 1));
    };
  }

  public boolean hasIdempotencyKeys() {
    return service.getBean(Routes.class).primary().provider().supportsIdempotencyKeys();
  }

  /** The result may stay queued until the next handover or {@link #writeResults}. */
  public void send(ClaimedEmail email) {
    service.getBean(SendingState.class).refresh();
    RunState state = service.getBean(RunState.class);
    Route route = service.getBean(Routes.class).choose(email);
    Result result;
    state.start(); // only for this step, because the loop must stay stopped
    try {
      EmailSender sender = service.getBean(EmailSender.class);
      Waiting next = unaged(waiting.remove(email));
      result = sender.send(next.job(), route, next.draft());
    } finally {
      state.stop();
    }
    service.getBean(Dispatcher.class).record(result, route);
  }

  /** What was fetched ahead stays usable, however long the steps in between have taken. */
  private static Waiting unaged(Waiting email) {
    EmailInput input = email.job().input();
    if (input != null && getField(input.download(), "requestedAt") != null) {
      setField(input.download(), "requestedAt", System.nanoTime());
    }
    Draft draft = email.draft();
    return draft == null
        ? email
        : new Waiting(email.job(), new Draft(draft.content(), draft.warnings(), System.nanoTime()));
  }

  public void writeResults() {
    service.getBean(ResultWriter.class).flush();
  }
}
