package id.kabar.notification.recovery.redelivery;

/** Why dead letters return to the inbox, which decides the limit that it counts toward. */
enum ReplayKind {
  /** An operator requested it. */
  REPLAY,
  /** An automatic retry after an outage. */
  REDRIVE,
  /** A test of the provider, which counts toward no limit. */
  PROBE
}
