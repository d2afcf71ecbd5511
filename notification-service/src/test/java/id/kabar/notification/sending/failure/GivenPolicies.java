package id.kabar.notification.sending.failure;

import id.kabar.notification.settings.GivenSettings;

/** The policies with default settings, for unit tests. */
public final class GivenPolicies {

  private GivenPolicies() {}

  public static RetryPolicy retries() {
    return new RetryPolicy(
        GivenSettings.notification(), GivenSettings.email(), new UnknownOutcomeSettings(8));
  }
}
