package id.kabar.support.tasks;

/** A failure that a periodic task describes itself. */
public final class TaskFailed extends RuntimeException implements KnownFailure {

  private final boolean outage;

  public TaskFailed(String summary, boolean outage) {
    super(summary);
    this.outage = outage;
  }

  @Override
  public String summary() {
    return String.valueOf(getMessage());
  }

  @Override
  public boolean isOutage() {
    return outage;
  }
}
