package id.kabar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.Provisioning;
import id.kabar.operatorcli.deployment.NotRunning;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

/** The commands on a real PostgreSQL and a real Kafka; ReadmeIT has them on a whole stack. */
@ResourceLock(Resources.SYSTEM_OUT)
@Tag("slow")
class KabarIT {

  @TempDir static Path folder;
  private static LocalStack stack;

  @BeforeAll
  static void start() throws Exception {
    stack = LocalStack.onFreePorts(folder.resolve("data"));
    stack.folder().claim();
    stack.with(Service.POSTGRES, 1).with(Service.KAFKA, 1);
    stack.start("postgres");
    stack.start("kafka");
    try (Connection superuser = stack.postgres().connect("postgres")) {
      Provisioning.all(superuser);
    }
    try (KafkaProducer<String, String> producer = producer();
        Admin admin = Admin.create(kafka())) {
      NewTopic topic = new NewTopic("order.paid", Optional.of(1), Optional.empty());
      admin.createTopics(List.of(topic)).all().get();
      producer
          .send(new ProducerRecord<>("order.paid", "o-1", "{\"to\":\"andi@example.com\"}"))
          .get();
    }
  }

  @AfterAll
  static void down() {
    assertThat(kabar("down", "--wipe").output()).contains("Stopped 2 processes", "Deleted");
    assertThat(stack.home()).doesNotExist();
  }

  @Test
  void killedDatabaseIsSeenAsDownAndComesBackWithItsData() {
    kabar("psql", "orders", "--built-in", "-c", "create table kept as select 42 as answer");

    assertThat(kabar("kill", "postgres").output())
        .contains("Killed postgres", "`./kabar start postgres`");
    assertThat(health("postgres")).isEqualTo("DOWN");
    assertThat(kabar("status").code()).isEqualTo(NotRunning.EXIT_CODE);
    assertThat(kabar("kill", "postgres").errors()).contains("postgres is not running.");
    assertThat(kabar("psql", "orders", "--built-in", "-c", "select 1").errors())
        .contains("`./kabar start postgres` if it is down");

    assertThat(kabar("start", "postgres").output()).contains("is ready after");
    assertThat(health("postgres")).isEqualTo("UP");
    assertThat(kabar("start", "postgres").output()).contains("is already running");
    assertThat(kabar("psql", "orders", "--built-in", "-c", "select * from kept").output())
        .contains("answer", "42", "(rows: 1)");
  }

  @Test
  void statementsAreReadFromAFileAsWell() {
    InputStream typed = System.in;
    try {
      System.setIn(new ByteArrayInputStream("select 6 *\n  7 as answer;\n".getBytes(UTF_8)));
      assertThat(kabar("psql", "orders", "--built-in").output()).contains("answer", "42");
    } finally {
      System.setIn(typed);
    }
  }

  @Test
  void frozenProcessIsSeenAsFrozenUntilItIsThawed() {
    kabar("freeze", "kafka");
    assertThat(health("kafka")).isEqualTo("FROZEN");

    kabar("thaw", "kafka");
    assertThat(health("kafka")).isEqualTo("UP");
  }

  @Test
  void rejectsWhatTheStackDoesNotHave() {
    CommandRun scale = kabar("scale", "kafka=2");
    assertThat(scale.code()).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(scale.errors()).contains("kafka cannot be scaled.");
    assertThat(kabar("kill", "notification-service#2").errors())
        .contains("no notification-service#2", "`scale` adds instances");
    assertThat(kabar("topic", "order.pad").errors())
        .contains("Unknown topic 'order.pad'. Available: order.paid");
  }

  @Test
  void secondUpIsRejectedWithAFix() {
    CommandRun up = kabar("up", "-d");

    assertThat(up.code()).isEqualTo(1);
    assertThat(up.errors())
        .contains("A stack is already running in " + stack.home(), "`./kabar down` stops it")
        .contains("--port-offset");
  }

  @Test
  void topicShowsRecordsWithMaskedAddressesUnlessFull() {
    assertThat(kabar("topic", "order.paid").output())
        .contains("key o-1", "{\"to\":\"***@example.com\"}");
    assertThat(kabar("topic", "order.paid", "--full").output())
        .contains("{\"to\":\"andi@example.com\"}");
  }

  @Test
  @Timeout(30)
  void topicStopsFollowingIfItsOutputCannotBeWritten() {
    assertThat(CommandRun.withoutOutput(stack.home(), "topic", "order.paid", "-f").code()).isOne();
  }

  @Test
  void logsShowTheLastLines() {
    assertThat(kabar("logs", "kafka", "-n", "2").output().lines()).hasSize(2);
  }

  private static CommandRun kabar(String... words) {
    return CommandRun.kabar(stack.home(), 0, words);
  }

  private static String health(String name) {
    return JsonMapper.shared()
        .readTree(kabar("status", "--json").output())
        .get("instances")
        .valueStream()
        .filter(each -> each.get("name").asString().equals(name))
        .map(each -> each.get("health").asString())
        .findFirst()
        .orElse("MISSING");
  }

  private static KafkaProducer<String, String> producer() {
    return new KafkaProducer<>(kafka(), new StringSerializer(), new StringSerializer());
  }

  private static Map<String, Object> kafka() {
    return Map.of("bootstrap.servers", stack.bootstrapServers());
  }
}
