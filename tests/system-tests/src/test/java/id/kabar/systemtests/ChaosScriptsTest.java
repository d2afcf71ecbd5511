package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.systemtests.Script.Run;
import id.kabar.testservers.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts of the folder chaos, as far as they can be tried without a Kabar. */
class ChaosScriptsTest {

  private static final Path FOLDER = Script.CHECKOUT.resolve("chaos");

  @TempDir private Path tools;

  private static List<String> scripts() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.contains("."))
          .sorted()
          .toList();
    }
  }

  @Test
  void everyScriptIsSoundShellAndTellsWhatItDoesAndWhatShouldHappen() throws Exception {
    String all = String.join(" ", scripts());
    Run help =
        shell("for i in %s; do sh -n chaos/$i && chaos/$i --help || exit; done".formatted(all));

    assertThat(help.code()).as(help.output()).isZero();
    assertThat(help.output().split("(?=Usage: )", -1))
        .hasSameSizeAs(scripts())
        .allSatisfy(
            usage -> assertThat(usage).contains("What it does: ", "Expected: ", "--on", "--orders"))
        .extracting(usage -> usage.split("[/ \n]", -1)[2])
        .isEqualTo(scripts());
  }

  @Test
  void shellcheckFindsNothing() throws Exception {
    ExternalProgram.require("shellcheck");
    Run run = shell("cd chaos && shellcheck --external-sources $(ls | grep -v README)");

    assertThat(run).isEqualTo(new Run(0, ""));
  }

  @Test
  void readmeAndAllNameEveryScript() throws IOException {
    assertThat(Files.readString(FOLDER.resolve("README.md")))
        .contains(scripts().stream().map(script -> "`" + script).toList());
    assertThat(Files.readString(FOLDER.resolve("all")).split("[\\s']+", -1))
        .containsAll(scripts().stream().filter(script -> !script.equals("all")).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "kill-relay --orders none ; --orders must be a positive number",
        "kill-relay --orders      ; --orders needs a value",
        "kill-relay --on mars     ; --on must be local, compose or kind",
        "kill-relay now           ; unknown argument 'now'",
        "email-errors 500         ; the status must be one of 503|429|400",
      })
  void whatCannotBeUnderstoodIsSaidBeforeAnythingHappens(String command, String answer)
      throws Exception {
    Run run = shell("chaos/" + command);

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.output()).contains(answer, "--help");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        """
        'kind' | 'take_down kafka' | '\
        kubectl scale statefulset/kafka --replicas 0
        kubectl get pod --selector app.kubernetes.io/name=kafka --output name
        kubectl delete pod/one --force --grace-period 0 --ignore-not-found
        kubectl scale statefulset/kafka --replicas 1
        kubectl rollout status statefulset/kafka --timeout 180s'\
        """,
        // Relays keep their number: an autoscaler may have changed it.
        """
        'kind' | 'kill_one outbox-relay' | '\
        kubectl get pod --selector app.kubernetes.io/name=outbox-relay --output name
        kubectl delete pod/one --force --grace-period 0
        kubectl rollout status deployment/outbox-relay --timeout 180s'\
        """,
        """
        'kind' | 'freeze_one outbox-relay' | '\
        docker exec kabar-control-plane crictl ps --quiet --name outbox-relay
        docker exec kabar-control-plane crictl inspect --output go-template\
         --template {{.info.pid}} one
        docker exec kabar-control-plane kill -STOP one
        docker exec kabar-control-plane kill -CONT one'\
        """,
        // It is asked for its health until it is well.
        """
        'compose' | 'kill_one email-stub' | '\
        docker compose ps --quiet email-stub
        docker kill one
        docker compose start email-stub
        docker compose ps --all --format {{.Health}} email-stub
        docker compose ps --all --format {{.Health}} email-stub'\
        """,
        """
        'compose' | 'freeze_one outbox-relay' | '\
        docker compose ps --quiet outbox-relay
        docker pause one
        docker unpause one'\
        """,
      })
  void faultAndItsCureReachTheirService(String on, String fault, String calls) throws Exception {
    Run run = pretend(on, fault + "; healed");

    assertThat(run.code()).as(run.output()).isZero();
    assertThat(Files.readString(tools.resolve("calls"))).isEqualTo(calls + "\n");
  }

  @Test
  void experimentThatIsToldToStopIsHealed() throws Exception {
    Run run =
        pretend(
            "compose",
            "trap finish EXIT; trap 'exit 143' TERM; began=0; load=; "
                + "freeze_one outbox-relay; kill -TERM $$; pay");

    assertThat(run.code()).isEqualTo(143);
    assertThat(run.output()).contains("STOPPED");
    assertThat(Files.readAllLines(tools.resolve("calls"))).last().isEqualTo("docker unpause one");
  }

  /**
   * Runs a piece of an experiment with a docker and a kubectl that note how they are called, and
   * name one thing of every kind.
   */
  private Run pretend(String on, String piece) throws Exception {
    Files.writeString(tools.resolve("health"), "starting\n");
    for (String tool : new String[] {"docker", "kubectl"}) {
      Path fake = tools.resolve(tool);
      Files.writeString(
          fake,
          """
          #!/bin/sh
          case $1 in --context) shift 4 ;; esac
          echo "%1$s $*" >>'%2$s/calls'
          case $* in
            get*) echo pod/one ;;
            *.Health*) cat '%2$s/health'; echo healthy >'%2$s/health' ;;
            *) echo one ;;
          esac
          """
              .formatted(tool, tools));
      Files.setPosixFilePermissions(fake, PosixFilePermissions.fromString("rwx------"));
    }
    return shell("PATH='%s':$PATH; on=%s heal=; . chaos/lib.sh; %s".formatted(tools, on, piece));
  }

  private static Run shell(String command) throws Exception {
    return Script.run(Map.of(), List.of("sh", "-c", command, "chaos/experiment"));
  }
}
