package id.kabar.notification.sending;

import id.kabar.notification.provider.FailureReport;
import java.util.concurrent.atomic.AtomicInteger;

/** Whether a provider may be called, as learned from its calls. */
abstract class ProviderState {

  private static final int UNLIMITED = Integer.MAX_VALUE;

  private final AtomicInteger ramp = new AtomicInteger(UNLIMITED);

  abstract boolean isActive();

  abstract void onSuccess(Call call);

  abstract Assessment onFailure(Call call, FailureReport report);

  /** Concurrent calls allowed: one after a suspension, and one more for each accepted email. */
  final int rampLimit() {
    return ramp.get();
  }

  final void restartRamp() {
    ramp.set(1);
  }

  final void rampUp() {
    ramp.updateAndGet(limit -> limit == UNLIMITED ? limit : limit + 1);
  }
}
