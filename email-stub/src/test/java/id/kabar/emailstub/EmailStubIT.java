package id.kabar.emailstub;

import static id.kabar.emailstub.Caller.email;
import static id.kabar.emailstub.EmailProviderTest.assertCounts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The jar as it is run: arguments, exit codes, output, memory. With {@code -Dkabar.prove=true} a
 * hundred thousand emails pass through it, else six thousand.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class EmailStubIT {

  private static final Pattern ADDRESS = Pattern.compile("http://127\\.0\\.0\\.1:(\\d+)/v1");
  private static final boolean PROVE = Boolean.getBoolean("kabar.prove");

  // A journal of every request would exhaust either heap long before the last email.
  private static final int EMAILS = PROVE ? 100_000 : 6_000;
  private static final String SMALL_HEAP = PROVE ? "-Xmx80m" : "-Xmx40m";
  private static final int CALLERS = 16;

  @TempDir Path folder;

  @Test
  void anyNumberOfEmailsPassesThroughASmallHeapAndNoAddressIsLogged() throws Exception {
    Process stub = start(SMALL_HEAP, "--port", "0");
    try (Caller caller = new Caller(port(stub));
        ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Integer>> sent = new ArrayList<>();
      for (int i = 0; i < CALLERS; i++) {
        sent.add(callers.submit(() -> sendMany(caller, EMAILS / CALLERS)));
      }
      for (Future<Integer> one : sent) {
        assertThat(one.get()).isEqualTo(EMAILS / CALLERS);
      }

      assertCounts(caller.inbox(), EMAILS, 0, 0, EMAILS);
      assertThat(caller.inbox().path("messages")).hasSize(Inbox.MESSAGES_KEPT);
      List<String> keys = allKeys(caller);
      assertThat(keys).hasSize(EMAILS).allMatch(key -> key.contains("\"accepted\":1"));
      String oldest = Caller.json(keys.getFirst()).path("key").textValue();
      assertCounts(caller.inbox("?countsOnly=true&key=" + oldest), 1, 0, 0, 1);
    } finally {
      stub.destroy();
      stub.waitFor();
    }
    assertThat(output()).doesNotContain("@example.com").hasLineCount(1);
  }

  @Test
  void concurrentEmailsOfFiveMegabytesFitTheHeapOfTheContainer() throws Exception {
    int emails = PROVE ? 200 : 24;
    Process stub = start("-Xmx115m", "--port", "0"); // 45 % of 256 MB
    try (Caller caller = new Caller(port(stub));
        ExecutorService callers = Executors.newFixedThreadPool(12)) {
      List<Callable<Integer>> calls = new ArrayList<>();
      for (int i = 0; i < emails; i++) {
        int size = 5 * 1024 * 1024 - i;
        calls.add(() -> caller.send(null, Caller.emailWith(new byte[size])).statusCode());
      }
      for (Future<Integer> status : callers.invokeAll(calls)) {
        assertThat(status.get()).isEqualTo(202);
      }

      assertThat(caller.inbox().findValuesAsText("sha256")).hasSize(emails).doesNotHaveDuplicates();
    } finally {
      stub.destroy();
      stub.waitFor();
    }
  }

  @Test
  void termSignalStopsItSoonEvenInTheMiddleOfACall() throws Exception {
    Process stub = start("-Xmx64m", "--port", "0");
    try (Caller caller = new Caller(port(stub))) {
      caller.givenFault("{'mode': 'delay', 'delayMillis': 60000}");
      var calls =
          Stream.generate(() -> caller.sendAsync("k", email("ann@example.com"))).limit(2).toList();
      // one is told that the other is in flight
      await().until(() -> calls.stream().anyMatch(CompletableFuture::isDone));

      stub.destroy();

      assertThat(stub.waitFor(10, TimeUnit.SECONDS)).isTrue();
      assertThat(stub.exitValue()).isEqualTo(143);
      assertThat(calls)
          .satisfiesOnlyOnce(
              call -> assertThatThrownBy(call::join).hasCauseInstanceOf(IOException.class));
    } finally {
      stub.destroyForcibly();
    }
    assertThat(output()).hasLineCount(1);
  }

  @Test
  void portThatIsTakenIsSaidInOneSentence() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Process stub = start("-Xmx64m", "--port", Integer.toString(taken.getLocalPort()));

      assertThat(stub.waitFor()).isEqualTo(1);
      assertThat(output())
          .startsWith("email-stub: cannot listen on port " + taken.getLocalPort())
          .hasLineCount(1);
    }
  }

  @Test
  void badArgumentEndsWithTwo() throws Exception {
    assertThat(start("-Xmx64m", "--prot", "8089").waitFor()).isEqualTo(2);
    assertThat(output()).startsWith("email-stub: ").contains("--prot", "--help").hasLineCount(1);
  }

  private static int sendMany(Caller caller, int emails) throws Exception {
    int accepted = 0;
    for (int i = 0; i < emails; i++) {
      String key = UUID.randomUUID().toString();
      accepted += caller.send(key, email(key + "@example.com")).statusCode() == 202 ? 1 : 0;
    }
    return accepted;
  }

  /** Reads pages of the size that the history check uses. */
  private static List<String> allKeys(Caller caller) throws Exception {
    List<String> keys = new ArrayList<>();
    String path = "/__admin/inbox/keys?limit=10000";
    String next = path;
    while (keys.addAll(caller.call("GET", next, "").body().lines().toList())) {
      next = path + "&after=" + Caller.json(keys.getLast()).required("key").textValue();
    }
    return keys;
  }

  private Process start(String heap, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                heap,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-jar",
                Path.of("target", "email-stub.jar").toString()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("output").toFile())
        .start();
  }

  private int port(Process stub) {
    await().atMost(Duration.ofSeconds(30)).until(() -> output().contains("\n") || !stub.isAlive());
    Matcher address = ADDRESS.matcher(output());
    assertThat(address.find()).as(output()).isTrue();
    return Integer.parseInt(address.group(1));
  }

  private String output() {
    try {
      return Files.readString(folder.resolve("output"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
