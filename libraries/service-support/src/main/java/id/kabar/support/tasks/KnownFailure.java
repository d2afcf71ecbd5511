package id.kabar.support.tasks;

/** An exception that can tell an operator why a periodic task has failed. */
public interface KnownFailure {

  /** The cause, without customer data. */
  String summary();

  /** Whether a whole server is unavailable, which has its own finding and its own alert. */
  boolean isOutage();
}
