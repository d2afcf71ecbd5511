package id.kabar.orders.report;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Applies a row of the shop's outbox as the API would apply the request. */
@Component
public class Reports {

  public Outcome apply(
      @Nullable String type, byte @Nullable [] json, String rowKey, boolean mayWait) {
    throw new UnsupportedOperationException();
  }

  public @Nullable String orderNumberOf(byte @Nullable [] json) {
    throw new UnsupportedOperationException();
  }

  public int maxPayloadBytes() {
    throw new UnsupportedOperationException();
  }

  public void dismiss(String rowKey) {
    throw new UnsupportedOperationException();
  }
}
