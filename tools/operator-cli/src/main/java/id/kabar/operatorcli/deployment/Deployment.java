package id.kabar.operatorcli.deployment;

import id.kabar.serviceclient.ServiceClient;
import java.time.Duration;
import java.util.Optional;

/** A running Kabar, local or remote, as operator commands see it: only its HTTP APIs. */
public interface Deployment extends AutoCloseable {

  /** Longer than the slowest actions: pausing the outbox, and a test email over SMTP. */
  Duration TIMEOUT = Duration.ofSeconds(90);

  /** A client for the service's operator API. */
  ServiceClient operator(OperatorApi service);

  /** Whether the service's URL is known. */
  default boolean hasUrl(OperatorApi service) {
    return true;
  }

  /** Present if the deployment is on one server, where backups take the place of replicas. */
  default Optional<BackupStatus> backups() {
    return Optional.empty();
  }

  /** The free bytes on the disk of the databases and the broker; empty if that disk is unknown. */
  default Optional<Long> freeDataBytes() {
    return Optional.empty();
  }

  @Override
  default void close() {}
}
