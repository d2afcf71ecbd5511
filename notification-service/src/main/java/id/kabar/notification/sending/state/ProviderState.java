package id.kabar.notification.sending.state;

import id.kabar.notification.inbox.RefusalMark;
import id.kabar.notification.sending.failure.Call;
import id.kabar.notification.sending.failure.Diagnosis;
import id.kabar.notification.sending.failure.Failure;
import java.util.concurrent.atomic.AtomicInteger;

/** Whether a provider may be called, as learned from its calls. */
public abstract class ProviderState {

  private static final int UNLIMITED = Integer.MAX_VALUE;

  private final AtomicInteger ramp = new AtomicInteger(UNLIMITED);

  public abstract boolean isActive();

  public abstract void onSuccess(Call call);

  public abstract Failure onFailure(Call call, Diagnosis diagnosis, RefusalMark mark);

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
