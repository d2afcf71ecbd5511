package id.kabar.relay;

import id.kabar.relay.EventRecords.UnfitEvent;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.ApplicationRecoverableException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequiredAcksException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedForMessageFormatException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Why an event was not confirmed, and so what becomes of it.
 *
 * @param reason names settings, sizes and kinds of errors, never a payload
 */
record Failure(Fate fate, String reason) {

  /** What becomes of an event that was not confirmed. */
  enum Fate {
    /** Its own fault, and time will not mend it: it waits for an operator at once. */
    PARK,
    /** Its own fault: the attempt counts, it is tried again later, and parked in the end. */
    RETRY,
    /** Nobody's event is accepted for now: no attempt counts, the relay backs off. */
    OUTAGE,
    /** Went down with another record: no attempt counts, it is sent again at once. */
    BYSTANDER
  }

  static Failure of(Throwable cause) {
    return switch (cause) {
      case UnfitEvent unfit -> unfit.failure();
      case RecordTooLargeException _, RecordBatchTooLargeException _ ->
          park("Too large for its topic; raise max.message.bytes: " + reason(cause));
      default -> new Failure(fate(cause), reason(cause));
    };
  }

  /** The first case that fits decides, so the special stand before the general. */
  private static Fate fate(Throwable cause) {
    return switch (cause) {
      case InvalidTopicException _, SerializationException _ -> Fate.PARK;
      case InvalidTimestampException _ -> Fate.OUTAGE; // it is this relay's clock that is wrong
      case InvalidRecordException several when reason(several).contains("timestamp") -> Fate.OUTAGE;
      case UnknownTopicOrPartitionException _,
          TopicAuthorizationException _,
          CorruptRecordException _,
          InvalidRecordException _,
          UnsupportedForMessageFormatException _ ->
          Fate.RETRY;
      case RetriableException _,
          AuthenticationException _,
          AuthorizationException _,
          ApplicationRecoverableException _,
          OutOfOrderSequenceException _,
          UnsupportedVersionException _,
          InvalidRequiredAcksException _,
          InvalidConfigurationException _,
          UnknownServerException _ ->
          Fate.OUTAGE;
      case ApiException _ -> Fate.RETRY; // what else the broker finds wrong with a record
      case KafkaException _, IllegalStateException _ -> Fate.BYSTANDER; // its producer was given up
      default -> Fate.OUTAGE; // unknown trouble is never blamed on an event
    };
  }

  static Failure park(String reason) {
    return new Failure(Fate.PARK, reason);
  }

  static Failure retry(String reason) {
    return new Failure(Fate.RETRY, reason);
  }

  static Failure outage(String reason) {
    return new Failure(Fate.OUTAGE, reason);
  }

  /** Whether the event itself is at fault. */
  boolean isRefusal() {
    return fate == Fate.PARK || fate == Fate.RETRY;
  }

  private static String reason(Throwable cause) {
    String message = cause.getMessage();
    String kind = cause.getClass().getSimpleName();
    return message == null ? kind : kind + ": " + message;
  }
}
