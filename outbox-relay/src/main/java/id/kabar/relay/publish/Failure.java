package id.kabar.relay.publish;

import id.kabar.relay.publish.EventRecords.UnpublishableEvent;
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
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedForMessageFormatException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.springframework.core.NestedExceptionUtils;

/**
 * Why an event was not confirmed, and so what becomes of it.
 *
 * @param reason names settings, sizes and kinds of errors, never a payload
 */
record Failure(Kind kind, String reason) {

  /** What becomes of an event that was not confirmed. */
  enum Kind {
    /** The event can never be published as it is: it is parked at once. */
    PARK,
    /** The event was rejected: the attempt counts, and it is retried until it is parked. */
    RETRY,
    /** Kafka temporarily accepts no events: no attempt counts, and the relay backs off. */
    OUTAGE,
    /**
     * Another record failed and closed the producer: no attempt counts, and it is sent again at
     * once.
     */
    ABORTED
  }

  static Failure of(Throwable cause) {
    return switch (cause) {
      case UnpublishableEvent unpublishable -> unpublishable.failure();
      case RecordTooLargeException _, RecordBatchTooLargeException _ ->
          park("Too large for its topic; raise max.message.bytes: " + reason(cause));
      case SslAuthenticationException _ -> // its own message is always the same
          outage(
              reason(cause) + ": " + NestedExceptionUtils.getMostSpecificCause(cause).getMessage());
      default -> new Failure(kind(cause), reason(cause));
    };
  }

  /** The first matching case decides, so subtypes come before their supertypes. */
  private static Kind kind(Throwable cause) {
    return switch (cause) {
      case InvalidTopicException _, SerializationException _ -> Kind.PARK;
      case InvalidTimestampException _ -> Kind.OUTAGE; // it is this relay's clock that is wrong
      case InvalidRecordException several when reason(several).contains("timestamp") -> Kind.OUTAGE;
      case UnknownTopicOrPartitionException _,
          TopicAuthorizationException _,
          CorruptRecordException _,
          InvalidRecordException _,
          UnsupportedForMessageFormatException _ ->
          Kind.RETRY;
      case RetriableException _,
          AuthenticationException _,
          AuthorizationException _,
          ApplicationRecoverableException _,
          OutOfOrderSequenceException _,
          UnsupportedVersionException _,
          InvalidRequiredAcksException _,
          InvalidConfigurationException _,
          UnknownServerException _ ->
          Kind.OUTAGE;
      case ApiException _ -> Kind.RETRY; // any other error that the broker reports for a record
      case KafkaException _, IllegalStateException _ -> Kind.ABORTED; // its producer was closed
      default -> Kind.OUTAGE; // an unknown error never counts as an attempt
    };
  }

  static Failure park(String reason) {
    return new Failure(Kind.PARK, reason);
  }

  static Failure retry(String reason) {
    return new Failure(Kind.RETRY, reason);
  }

  static Failure outage(String reason) {
    return new Failure(Kind.OUTAGE, reason);
  }

  /** Whether the event itself is at fault. */
  boolean isRejection() {
    return kind == Kind.PARK || kind == Kind.RETRY;
  }

  private static String reason(Throwable cause) {
    String message = cause.getMessage();
    String type = cause.getClass().getSimpleName();
    return message == null ? type : type + ": " + message;
  }
}
