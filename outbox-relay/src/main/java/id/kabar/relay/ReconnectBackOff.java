package id.kabar.relay;

import org.springframework.util.backoff.ExponentialBackOff;

/**
 * Delays for an unavailable server: 100 ms to 5 s, with jitter so that relays do not retry in step.
 */
public final class ReconnectBackOff extends ExponentialBackOff {

  public ReconnectBackOff() {
    super(100, 2);
    setMaxInterval(5000);
    setJitter(50);
  }
}
