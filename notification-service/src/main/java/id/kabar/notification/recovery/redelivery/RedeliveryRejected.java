package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.status.EmailFacts;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request about one email has changed nothing. */
public final class RedeliveryRejected extends RuntimeException {

  private final Obstacle obstacle;
  private final transient @Nullable EmailFacts email;

  RedeliveryRejected(Obstacle obstacle) {
    this(obstacle, null);
  }

  RedeliveryRejected(Obstacle obstacle, @Nullable EmailFacts email) {
    super(obstacle.name());
    this.obstacle = obstacle;
    this.email = email;
  }

  public Obstacle obstacle() {
    return obstacle;
  }

  /** The facts that were decided on, if the obstacle lies in them. */
  public Optional<EmailFacts> email() {
    return Optional.ofNullable(email);
  }
}
