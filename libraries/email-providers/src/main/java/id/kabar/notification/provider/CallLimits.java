package id.kabar.notification.provider;

import java.time.Duration;

/**
 * What the service that sends through the providers permits. Not part of the plugins' API.
 *
 * @param inFlight the maximum number of concurrent calls
 * @param claimLifetime the minimum time for which an email belongs to its call
 */
public record CallLimits(int inFlight, Duration claimLifetime) {}
