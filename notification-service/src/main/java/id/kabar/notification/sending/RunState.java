package id.kabar.notification.sending;

import org.springframework.stereotype.Component;

/**
 * Whether this instance sends emails, as {@link SendLoop} sets it. After a stop, no claim, call or
 * retry starts, and the claims of all other emails are released. A shutdown therefore waits only
 * for the calls in flight.
 */
@Component
class RunState {

  private volatile boolean running;

  void start() {
    running = true;
  }

  void stop() {
    running = false;
  }

  boolean isRunning() {
    return running;
  }
}
