package id.kabar.notification.sending;

import id.kabar.notification.event.NewEmail;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Claims;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.inbox.Lane;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendingState;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;

/** The steps of the send loop, which a test takes one at a time on its own thread. */
public final class GivenSending {

  private static final int LIMIT = 100;

  private final BeanFactory service;

  public GivenSending(BeanFactory service) {
    this.service = service;
  }

  public void enqueue(List<NewEmail> emails) {
    service.getBean(Inbox.class).enqueue(emails);
  }

  public List<ClaimedEmail> claim() {
    service.getBean(SendingState.class).refresh();
    return Stream.of(Lane.values())
        .map(lane -> service.getBean(Claimer.class).request(lane, LIMIT))
        .flatMap(request -> service.getBean(Claims.class).claim(request).stream())
        .toList();
  }

  public void send(ClaimedEmail email) {
    service.getBean(SendingState.class).refresh();
    ProviderCalls calls = service.getBean(ProviderCalls.class);
    Result result;
    calls.setEnabled(true); // only for this step, because the loop must stay stopped
    try {
      result =
          service
              .getBean(EmailSender.class)
              .send(email, service.getBean(Routes.class).choose(email));
    } finally {
      calls.setEnabled(false);
    }
    if (!service.getBean(ResultWriter.class).writeNow(result)) {
      throw new IllegalStateException("Failed to record " + result);
    }
  }
}
