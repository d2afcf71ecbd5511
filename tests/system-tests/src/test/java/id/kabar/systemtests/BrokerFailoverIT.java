package id.kabar.systemtests;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.faulttesting.history.History;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.KafkaServer;
import id.kabar.localstack.servers.Ports;
import id.kabar.systemtests.Shop.Purchase;
import id.kabar.testservers.OnlyInProof;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three brokers with three replicas: losing a partition leader loses no event. */
@OnlyInProof(name = "brokers")
@Tag("slow")
class BrokerFailoverIT {

  private static final int ORDERS = 200;

  @Test
  void everyOrderGetsOneEmailWithoutRecoveryWhenTheLeaderIsKilled() throws Exception {
    LocalStack stack = LocalStack.onFreePorts(Path.of("target", "three-brokers").toAbsolutePath());
    stack.wipe();
    stack.folder().mailBySmtp(true); // no idempotency key can hide a duplicate
    List<KafkaServer> brokers = startCluster(stack.home());
    String servers = brokers.stream().map(KafkaServer::bootstrapServers).collect(joining(","));
    stack
        .with(Service.OUTBOX_RELAY, "SPRING_KAFKA_BOOTSTRAP_SERVERS", servers)
        .with(Service.NOTIFICATION_SERVICE, "SPRING_KAFKA_BOOTSTRAP_SERVERS", servers)
        .start();
    try (Kabar kabar = new Kabar(stack);
        Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
      kabar.kill(Kabar.KAFKA); // the stack's own broker is not part of the cluster
      Emails emails = new Emails(kabar);
      Instant from = Instant.now();
      List<Purchase> orders = new ArrayList<>(emails.buy(10));
      emails.awaitSent(orders);
      var partition =
          admin
              .describeTopics(List.of(History.TOPIC))
              .allTopicNames()
              .get()
              .get(History.TOPIC)
              .partitions()
              .getFirst();
      assertThat(partition.replicas()).hasSize(3);

      orders.addAll(emails.buy(40));
      var duringFailover = CompletableFuture.supplyAsync(() -> emails.buy(ORDERS - 80));
      brokers.get(partition.leader().id()).kill();
      orders.addAll(emails.buy(30)); // after the kill, however long it took
      orders.addAll(duringFailover.get());

      assertThat(emails.awaitBalance(from, ORDERS).required("recovered").asInt()).isZero();
      assertThat(orders).allMatch(each -> emails.sentFor(each) == 1);
    } finally {
      brokers.forEach(KafkaServer::kill);
    }
  }

  private static List<KafkaServer> startCluster(Path home) {
    List<KafkaServer> brokers =
        IntStream.range(0, 3)
            .mapToObj(
                id ->
                    new KafkaServer(
                        home.resolve("broker-" + id),
                        Ports.free(),
                        Ports.free(),
                        home.resolve("logs/broker-" + id + ".log")))
            .toList();
    String voters =
        brokers.stream()
            .map(each -> brokers.indexOf(each) + "@127.0.0.1:" + each.ports().getLast())
            .collect(joining(","));
    for (KafkaServer broker : brokers) {
      broker.configure(
          Map.of(
              "node.id", Integer.toString(brokers.indexOf(broker)),
              "controller.quorum.voters", voters,
              "broker.session.timeout.ms", "9000",
              "default.replication.factor", "3",
              "offsets.topic.replication.factor", "3",
              "min.insync.replicas", "2"));
      broker.diesWithThisJvm();
      broker.launch();
    }
    brokers.forEach(KafkaServer::awaitReady);
    return brokers;
  }
}
