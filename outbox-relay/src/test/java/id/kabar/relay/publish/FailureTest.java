package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.relay.publish.Failure.Kind;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureTest {

  /** By the names of Kafka's exceptions. */
  @ParameterizedTest
  @CsvSource({
    "PARK, RecordTooLarge RecordBatchTooLarge InvalidTopic Serialization",
    "RETRY, UnknownTopicOrPartition TopicAuthorization CorruptRecord PolicyViolation",
    "RETRY, UnsupportedForMessageFormat",
    "OUTAGE, Timeout Network Disconnect NotEnoughReplicas NotEnoughReplicasAfterAppend",
    "OUTAGE, NotLeaderOrFollower LeaderNotAvailable KafkaStorage UnknownServer",
    "OUTAGE, ThrottlingQuotaExceeded SaslAuthentication SslAuthentication ClusterAuthorization",
    "OUTAGE, TransactionalIdAuthorization ProducerFenced InvalidProducerEpoch",
    "OUTAGE, OutOfOrderSequence UnknownProducerId UnsupportedVersion InvalidRequiredAcks",
    "OUTAGE, InvalidConfiguration InvalidTimestamp"
  })
  void classifiesKafkaErrors(Kind kind, String errors) throws ReflectiveOperationException {
    for (String error : errors.split(" ", -1)) {
      var type = Class.forName("org.apache.kafka.common.errors." + error + "Exception");
      var exception = (Exception) type.getConstructor(String.class).newInstance("m");

      assertThat(Failure.of(exception).kind()).as(error).isEqualTo(kind);
    }
  }

  @Test
  void classifiesErrorsOfOtherPackages() {
    assertThat(Failure.of(new InvalidRecordException("m")).kind()).isEqualTo(Kind.RETRY);
    assertThat(Failure.of(new KafkaException("Producer is closed forcefully.")).kind())
        .isEqualTo(Kind.ABORTED);
    assertThat(Failure.of(new IllegalStateException("closed")).kind()).isEqualTo(Kind.ABORTED);
    assertThat(Failure.of(new BufferExhaustedException("m")).kind()).isEqualTo(Kind.OUTAGE);
    assertThat(Failure.of(new NullPointerException("m")).kind()).isEqualTo(Kind.OUTAGE);
  }

  @Test
  void onlyWhatTheEventItselfCausesIsCounted() {
    assertThat(Failure.of(new RecordTooLargeException("m")).isRejection()).isTrue();
    assertThat(Failure.of(new UnknownTopicOrPartitionException("m")).isRejection()).isTrue();
    assertThat(Failure.of(new TimeoutException("m")).isRejection()).isFalse();
    assertThat(Failure.of(new KafkaException("m")).isRejection()).isFalse();
  }

  @Test
  void reasonHasTheExceptionsTypeAndMessage() {
    assertThat(Failure.of(new InvalidTopicException("a/b is no name")).reason())
        .isEqualTo("InvalidTopicException: a/b is no name");
    assertThat(Failure.of(new TimeoutException()).reason()).isEqualTo("TimeoutException");
  }
}
