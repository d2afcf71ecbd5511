package id.kabar.notification.sending;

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
import org.springframework.beans.factory.BeanFactory;

/** The steps of the send loop, which a test takes one at a time on its own thread. */
public final class GivenSending {

  private static final int LIMIT = 100;

  private final BeanFactory service;

  /** Composed at the claim, so that any steps can come between a draft and its call. */
  private final Map<ClaimedEmail, Draft> drafts = new HashMap<>();

  public GivenSending(BeanFactory service) {
    this.service = service;
  }

  public void enqueue(List<NewEmail> emails) {
    service.getBean(Inbox.class).enqueue(emails);
  }

  public List<ClaimedEmail> claim() {
    SendingMode mode = service.getBean(SendingState.class).refresh().mode();
    List<ClaimedEmail> claimed =
        Stream.of(Lane.values()).flatMap(lane -> claim(lane, mode).stream()).toList();
    for (ClaimedEmail email : claimed) {
      Route route = service.getBean(Routes.class).choose(email);
      drafts.put(
          email, service.getBean(Drafts.class).composeAhead(email, route, Integer.MAX_VALUE));
    }
    return claimed;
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
      Draft draft = drafts.remove(email);
      Draft unaged =
          draft == null
              ? null
              : new Draft(draft.event(), draft.content(), draft.warnings(), System.nanoTime());
      result = sender.send(email, route, unaged);
    } finally {
      state.stop();
    }
    service.getBean(Dispatcher.class).record(result, route);
  }

  public void writeResults() {
    service.getBean(ResultWriter.class).flush();
  }
}
