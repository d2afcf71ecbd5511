package id.kabar.testservers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import id.kabar.localstack.servers.Java;
import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;

/** Runs tests as an IDE does, without the POM's options, in a shell that is full of settings. */
@Tag("slow")
class ShellIsolationIT {

  private static final String SHELL =
      """
      SERVERS_UPPER={port}
      servers_lower={port}
      servers.dotted={port}
      SPRING_APPLICATION_JSON={"servers": {"json": {port}}}
      SPRING_CONFIG_IMPORT=file:servers.properties
      JAVA_TOOL_OPTIONS=-Dservers.tool={port} -Dhttp.agent="two words" '-Dservers.quoted={port}' -Xss2m
      JDK_JAVA_OPTIONS=@options
      _JAVA_OPTIONS=-Dservers.last={port} -Dkabar.mail.direct=true
      MAVEN_ARGS=-D servers.maven={port} -Dkabar.probe=true
      ORDERS_SHOP_OUTBOX_URL=jdbc:postgresql://127.0.0.1:{port}/decoy
      OTEL_EXPORTER_OTLP_ENDPOINT=http://127.0.0.1:{port}/decoy
      KABAR_CONTEXT=decoy
      COMPOSE_PROJECT_NAME=decoy
      PGSERVICE=decoy
      MYSQL_PWD=decoy
      """;

  private static final List<String> TOOLS =
      List.of(
          "KABAR_NODE_MODULES=modules",
          "KABAR_REQUIRE_PROGRAMS=true",
          "KABAR_FAKETIME=libfaketime.so",
          "DOCKER_CONTEXT=rootless",
          "TESTCONTAINERS_RYUK_DISABLED=true",
          "no_proxy=localhost",
          "SSL_CERT_FILE=ca.pem",
          "MVNW_REPOURL=mirror");

  @Test
  void testsReachOnlyTheirOwnServers(@TempDir Path folder) throws IOException {
    try (Decoy decoy = new Decoy();
        Decoy own = new Decoy()) {
      Files.writeString(folder.resolve("servers.properties"), "servers.imported=" + decoy.port());
      Files.writeString(
          folder.resolve("options"), "# A comment\n-Xss2m -Dservers.file=" + decoy.port());
      List<String> command =
          new ArrayList<>(List.of("env", "-i", "LC_ALL=C.UTF-8", "PATH=" + System.getenv("PATH")));
      command.addAll(SHELL.replace("{port}", "" + decoy.port()).lines().toList());
      command.addAll(TOOLS);
      command.addAll(
          Java.quickCommand(
              "-Dservers.own=" + own.port(),
              "-Dservers.maven=" + decoy.port(), // as Maven passes on MAVEN_ARGS
              "-Dkabar.probe=true",
              "-cp",
              Java.classPath(),
              Probe.class.getName()));

      Programs.Result run = Programs.run(folder, command);

      assertThat(decoy.connections()).as(run.text()).isZero();
      assertThat(run.code()).as(run.text()).isZero();
      assertThat(own.connections()).as(run.text()).isOne();
    }
  }

  static class Application {}

  @EnabledIfSystemProperty(named = "kabar.probe", matches = "true")
  static class Probe {

    public static void main(String[] arguments) {
      var listener = new SummaryGeneratingListener();
      LauncherFactory.create()
          .execute(request().selectors(selectClass(Probe.class)).build(), listener);
      assertThat(listener.getSummary().getFailures()).map(it -> it.getException()).isEmpty();
    }

    @Test
    void connectsToEveryServerThatSpringFinds() throws IOException {
      try (var context = SpringApplication.run(Application.class)) {
        var ports = Bindable.mapOf(String.class, Integer.class);
        for (int port :
            Binder.get(context.getEnvironment()).bind("servers", ports).get().values()) {
          try (var socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
          }
        }
      }
    }

    @Test
    void keepsTheJdksPropertiesButNotTheStarters() {
      assertThat(System.getProperty("http.agent")).isEqualTo("two words");
      assertThat(System.getProperty("kabar.mail.direct")).isNull();
    }

    @Test
    void childInheritsToolsButNoSettings() throws IOException {
      assertIsolated(variablesOf(new ProcessBuilder("env")));
    }

    @Test
    void childGetsWhatItsTestSets() throws IOException {
      var child = new ProcessBuilder("env");
      child.environment().put("KABAR_CONTEXT", "own");

      List<String> variables = variablesOf(child);

      assertIsolated(variables);
      assertThat(variables).contains("KABAR_CONTEXT=own");
    }

    private static List<String> variablesOf(ProcessBuilder env) throws IOException {
      try (var output = env.start().inputReader(UTF_8)) {
        return output.readAllLines();
      }
    }

    private static void assertIsolated(List<String> variables) {
      assertThat(variables)
          .containsAll(TOOLS)
          .contains(
              "JAVA_TOOL_OPTIONS=-Dhttp.agent=\"two words\" -Xss2m", "JDK_JAVA_OPTIONS=-Xss2m")
          .noneMatch(variable -> variable.matches("(?i)(servers|spring|_java).*|.*decoy"));
    }
  }
}
