package id.kabar.orders.shopoutbox.reading;

import id.kabar.orders.shopoutbox.connection.Fault;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The current fault of a recurring task. Logs when it starts, changes its kind and ends. */
final class Incident {

  private static final Logger log = LoggerFactory.getLogger(Incident.class);

  private final String task;
  private volatile @Nullable Fault fault;

  Incident(String task) {
    this.task = task;
  }

  void record(Fault next) {
    if (fault().map(Fault::kind).filter(next.kind()::equals).isEmpty()) {
      String retrying = next.kind() == Fault.Kind.STOPPED ? "" : "; retrying";
      log.warn("{} the shop's outbox failed{}. {}", task, retrying, next);
    }
    fault = next;
  }

  void end() {
    if (fault != null) {
      log.info("{} the shop's outbox works again", task);
      fault = null;
    }
  }

  Optional<Fault> fault() {
    return Optional.ofNullable(fault);
  }
}
