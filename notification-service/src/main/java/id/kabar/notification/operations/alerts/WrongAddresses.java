package id.kabar.notification.operations.alerts;

import java.time.Instant;
import java.util.function.LongUnaryOperator;

/**
 * The emails that failed only for their recipients' addresses. A few are routine.
 *
 * @param open those that wait for support
 * @param unsent those of the last hour that the provider never accepted
 * @param latestAt when the latest open one failed
 */
record WrongAddresses(long open, long lastHour, long unsent, Instant latestAt) {

  static final WrongAddresses NONE = new WrongAddresses(0, 0, 0, Instant.EPOCH);

  private static final int MIN_UNUSUAL = 10;
  private static final int USUAL_PERCENT = 10;

  WrongAddresses plus(long moreOpen, long moreLastHour, long moreUnsent, Instant at) {
    return new WrongAddresses(
        open + moreOpen,
        lastHour + moreLastHour,
        unsent + moreUnsent,
        at.isAfter(latestAt) ? at : latestAt);
  }

  /**
   * Whether they are an incident.
   *
   * @param countSent counts the last hour's sent emails, up to a limit
   */
  boolean areUnusual(LongUnaryOperator countSent) {
    long usualAmong = lastHour * 100 / USUAL_PERCENT;
    return lastHour >= MIN_UNUSUAL && unsent + countSent.applyAsLong(usualAmong) < usualAmong;
  }
}
