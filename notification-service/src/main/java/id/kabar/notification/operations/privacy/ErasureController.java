package id.kabar.notification.operations.privacy;

import id.kabar.notification.event.Addresses;
import id.kabar.notification.kafka.TopicRetentions;
import id.kabar.notification.web.Problems;
import id.kabar.operators.OperatorBodyLimit;
import id.kabar.support.addresses.StoredAddress;
import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Erases a customer. The caller gets the spellings and orders from order-service's erasure. */
@RestController
class ErasureController {

  private static final Logger log = LoggerFactory.getLogger(ErasureController.class);

  /**
   * The customer.
   *
   * @param addresses all spellings of one mailbox
   * @param orders the ids of their orders and of the requested emails to them
   * @param kept order-service's {@code keptIds}; these emails lose only the address
   * @param events order-service's {@code emailEventIds}; the reasons about these are blanked
   */
  record ErasureRequest(
      @Nullable List<String> addresses,
      @Nullable List<UUID> orders,
      @Nullable List<UUID> kept,
      @Nullable List<UUID> events) {}

  /**
   * What was erased, and what remains in Kafka.
   *
   * @param matched whether any waiting email or dead letter was the customer's
   * @param keptInTopicsUntil by topic; a date in 100 years if the retention is unlimited
   * @param topicRetentions by topic, what its date is based on
   */
  record ErasureResult(
      int waiting,
      int letters,
      boolean matched,
      Map<String, Instant> keptInTopicsUntil,
      Map<String, TopicRetentions.Basis> topicRetentions) {}

  private final Erasures erasures;
  private final TopicRetentions retentions;
  private final Clock clock;

  ErasureController(Erasures erasures, TopicRetentions retentions, Clock clock) {
    this.erasures = erasures;
    this.retentions = retentions;
    this.clock = clock;
  }

  /** The kept ids cannot be sent in slices. The limit has room for over 800,000. */
  @Operation(operationId = "eraseCustomer", summary = "Erase a customer's personal data")
  @PostMapping("/erasures")
  ErasureResult erase(
      @RequestBody @OperatorBodyLimit.Mebibytes(32) ErasureRequest request, Principal operator) {
    List<String> addresses = request.addresses();
    if (addresses == null
        || addresses.isEmpty()
        || addresses.stream().anyMatch(each -> each == null || !Addresses.isValid(each.strip()))) {
      throw Problems.badRequest("addresses: must be a list of email addresses");
    }
    Erasures.Counts erased =
        erasures.erase(
            new ErasedCustomer(
                new StoredAddress(addresses.stream().map(String::strip).toList()),
                ids("orders", request.orders()),
                ids("kept", request.kept())),
            ids("events", request.events()));
    log.info(
        "Operator {} erased a customer from {} waiting emails and {} dead letters",
        operator.getName(),
        erased.waiting(),
        erased.deadLetters());
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    Map<String, Instant> keptUntil = new LinkedHashMap<>();
    Map<String, TopicRetentions.Basis> bases = new LinkedHashMap<>();
    for (var topic : retentions.byTopic().entrySet()) {
      keptUntil.put(topic.getKey(), now.plus(topic.getValue().value()));
      bases.put(topic.getKey(), topic.getValue().basis());
    }
    return new ErasureResult(
        erased.waiting(),
        erased.deadLetters(),
        erased.waiting() + erased.deadLetters() > 0,
        keptUntil,
        bases);
  }

  private static Set<UUID> ids(String field, @Nullable List<UUID> ids) {
    if (ids != null && ids.stream().anyMatch(Objects::isNull)) {
      throw Problems.badRequest(field + ": must be a list of ids");
    }
    return ids == null ? Set.of() : Set.copyOf(ids);
  }
}
