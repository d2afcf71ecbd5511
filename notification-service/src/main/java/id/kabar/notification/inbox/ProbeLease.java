package id.kabar.notification.inbox;

/** The right to probe the provider, which the claim of a probe takes for its lifetime. */
public interface ProbeLease {

  /** The probe has ended without testing the provider, so the next email takes its place. */
  void onProbeSkipped();
}
