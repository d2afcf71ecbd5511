package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.SeveralInstances;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.TestKafka;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The topic comes last: with events in it, and with as many partitions as its owner wants. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class StartIT extends SeveralInstances {

  private final String absent = "Topic " + topic + " does not exist";
  private final String recreated = "Topic " + topic + " is new";

  @Test
  void anInstanceThatStartsBeforeBrokerAndTopicReadsAllThatIsInTheTopic(CapturedOutput log)
      throws Exception {
    ServiceClient instance;
    TestKafka.shared().stop();
    try {
      instance = start("notification.listener.stall-timeout=1s");
      assertThat(instance.call("GET", "/actuator/health/liveness", null).status()).isEqualTo(200);
      assertReady(instance);
      eventually().until(() -> stuck(instance), "NaN"::equals); // the outcome is unknown
      assertReady(instance);
    } finally {
      TestKafka.shared().start();
    }
    eventually().until(this::isMember);
    assertThat(partitionsOf(topic)).as("it is outbox-relay's to create").isZero();
    assertReady(instance);
    eventually().until(() -> stuck(instance), "0.0"::equals);
    List<String> failedCopies =
        eventually()
            .until(
                () ->
                    log.getOut()
                        .lines()
                        .filter(
                            line -> line.contains("checkpoint to Kafka") && line.contains(topic))
                        .toList(),
                lines -> !lines.isEmpty());
    assertThat(failedCopies).noneMatch(line -> line.contains("WARN"));

    TestKafka.shared().createTopic(topic, 5);

    awaitSent(pay(20));
    eventually().until(() -> partitionsOf(topic + ".DLT") == 5);
    awaitOffsets(20);
    assertThat(log).containsOnlyOnce(absent).doesNotContain(recreated);

    rewindsAfterADeletion(log);
    readsAllAfterADeletionWhileStopped();
  }

  private void rewindsAfterADeletion(CapturedOutput log) throws Exception {
    int before = log.getOut().length();
    deleteTopic();
    eventually().until(() -> log.getOut().substring(before).contains(absent));
    TestKafka.shared().createTopic(topic, 5);

    awaitSent(pay(30));
    eventually().until(() -> log.getOut().contains(recreated));
  }

  private void readsAllAfterADeletionWhileStopped() throws Exception {
    awaitOffsets(30);
    instances.removeLast().close();
    deleteTopic();
    start();
    TestKafka.shared().createTopic(topic, 5);

    awaitSent(pay(40));
  }

  private void awaitOffsets(long sum) {
    TopicAdmin admin = instances.getLast().getBean(TopicAdmin.class);
    eventually()
        .until(
            () -> admin.committed("group-" + topic).values().stream().reduce(0L, Long::sum) >= sum);
  }

  private void deleteTopic() throws Exception {
    try (Admin admin = TestKafka.shared().admin()) {
      admin.deleteTopics(List.of(topic)).all().get();
    }
  }

  /** However long ago it started: no event waits for it. */
  private static void assertReady(ServiceClient instance) {
    var readiness = instance.call("GET", "/actuator/health/readiness", null);
    assertThat(readiness.status()).as(readiness.text()).isEqualTo(200);
  }

  private static String stuck(ServiceClient instance) {
    return instance
        .call("GET", "/actuator/prometheus", null)
        .text()
        .lines()
        .filter(line -> line.startsWith("notification_stuck_seconds"))
        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
        .findFirst()
        .orElse("absent");
  }

  private boolean isMember() throws InterruptedException {
    String group = "group-" + topic;
    try (Admin admin = TestKafka.shared().admin()) {
      var members = admin.describeConsumerGroups(List.of(group)).all().get().get(group).members();
      return !members.isEmpty();
    } catch (ExecutionException e) {
      return false; // no member has come yet
    }
  }

  private static int partitionsOf(String name) throws InterruptedException {
    try (Admin admin = TestKafka.shared().admin()) {
      return admin
          .describeTopics(List.of(name))
          .allTopicNames()
          .get()
          .get(name)
          .partitions()
          .size();
    } catch (ExecutionException e) {
      return 0;
    }
  }
}
