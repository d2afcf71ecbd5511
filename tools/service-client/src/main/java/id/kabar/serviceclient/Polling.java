package id.kabar.serviceclient;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a condition by polling it. */
public final class Polling {

  private Polling() {}

  /** Returns true once the condition holds, or false when time is up. */
  public static boolean until(Duration atMost, Duration every, BooleanSupplier condition) {
    long begun = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - begun > atMost.toNanos()) {
        return false;
      }
      pause(every);
    }
    return true;
  }

  /** Until {@link System#nanoTime()} is there. */
  public static void pauseUntil(long moment) {
    pause(Duration.ofNanos(moment - System.nanoTime()));
  }

  public static void pause(Duration length) {
    try {
      Thread.sleep(length);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ServerFailed("Interrupted while waiting", e);
    }
  }
}
