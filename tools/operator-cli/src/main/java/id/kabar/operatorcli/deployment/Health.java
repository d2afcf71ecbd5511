package id.kabar.operatorcli.deployment;

/** The state of a process or a container. */
public enum Health {
  /** It reports that it is ready. */
  UP,
  /** It is running, but is not ready or does not respond. */
  NOT_READY,
  /** It is suspended. */
  FROZEN,
  /** It is not running. */
  DOWN
}
