package id.kabar.notification.sending.failure;

import id.kabar.notification.settings.GivenSettings;

/** The policies for unit tests, with the given names and values of {@code email.*} settings. */
public final class GivenPolicies {

  private GivenPolicies() {}

  public static RepeatPolicy repeats(String... settings) {
    return new RepeatPolicy(GivenSettings.email(settings), new UnknownOutcomeSettings(8));
  }

  public static RetryPolicy retries(String... settings) {
    return new RetryPolicy(GivenSettings.notification(), repeats(settings));
  }
}
