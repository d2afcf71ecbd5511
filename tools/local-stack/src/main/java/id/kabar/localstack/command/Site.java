package id.kabar.localstack.command;

import static java.util.stream.Collectors.joining;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.command.Site.Platform;
import id.kabar.localstack.history.Sources;
import id.kabar.localstack.servers.Programs;
import id.kabar.localstack.servers.ServerFailed;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.localstack.servers.ServiceClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A deployment on this machine, whose databases, broker and stub are accessible too. Addresses are
 * resolved on demand, because some need a port forward that {@link #close} ends.
 */
interface Site extends Deployment {

  /** The ways in which all of Kabar runs on one machine, each with the command that starts it. */
  enum Platform {
    LOCAL("./kabar up"),
    COMPOSE("docker compose up -d --wait"),
    KIND("k8s/kind/up.sh");

    private final String startedBy;

    Platform(String startedBy) {
      this.startedBy = startedBy;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The one that is asked for, else the only one that runs.
   *
   * @throws Kabar.NotRunning if it does not run
   */
  static Site find(LocalStack local, @Nullable Platform wanted) {
    Path folder = Checkout.find().root();
    List<Site> running =
        Stream.<Site>of(
                new LocalSite(local),
                new ComposeSite(new Tool(folder, List.of("docker"))),
                new KindSite(new Tool(folder, List.of("kubectl"))))
            .filter(site -> wanted == null || site.platform() == wanted)
            .filter(Site::runs)
            .toList();
    if (running.isEmpty()) {
      throw new Kabar.NotRunning(
          "Kabar is not running%s. Start it with %s. For a remote deployment, use --context or the URL options in `./kabar --help`."
              .formatted(
                  wanted == null ? " on this machine" : " on " + wanted,
                  Arrays.stream(Platform.values())
                      .filter(each -> wanted == null || each == wanted)
                      .map(each -> "`%s` (%s)".formatted(each.startedBy, each))
                      .collect(joining(", "))));
    }
    if (running.size() > 1) {
      throw new IllegalArgumentException(
          "Several deployments are running: %s. Select one with --on."
              .formatted(
                  running.stream().map(each -> each.platform().toString()).collect(joining(", "))));
    }
    return running.getFirst();
  }

  Platform platform();

  boolean runs();

  /** Where customers or operators reach one of Kabar's services. */
  URI url(Service service);

  String operatorPassword();

  /** For the orders API, where it asks for one; null where it does not. */
  default @Nullable String token() {
    return System.getenv("KABAR_TOKEN");
  }

  /** Where a history is collected from. */
  Sources sources();

  /** Whether emails go to email-stub, so that test orders cannot reach a real mailbox. */
  boolean usesStub();

  @Override
  default ServiceClient operator(Service service) {
    return ServiceClient.asOperator(url(service), operatorPassword()).withTimeout(TIMEOUT);
  }

  /** The processes of the local stack. */
  record LocalSite(LocalStack stack) implements Site {

    @Override
    public Platform platform() {
      return Platform.LOCAL;
    }

    @Override
    public boolean runs() {
      return stack.isRunning();
    }

    @Override
    public URI url(Service service) {
      int port =
          stack.instances(service).stream()
              .filter(each -> each.process().filter(it -> !it.isFrozen()).isPresent())
              .max(Comparator.comparing(ServerProcess::isReady)) // a ready one answers for all
              .map(ServerProcess::port)
              .orElseGet(() -> stack.port(service));
      return URI.create("http://localhost:" + port);
    }

    @Override
    public String operatorPassword() {
      return stack.operatorPassword();
    }

    @Override
    public @Nullable String token() {
      return stack.folder().token(null);
    }

    @Override
    public Sources sources() {
      return Sources.of(stack);
    }

    @Override
    public boolean usesStub() {
      return stack.folder().externalProvider().isEmpty();
    }
  }

  /**
   * A program that knows of containers, run in the checkout.
   *
   * @param command the program and what each of its calls begins with
   */
  record Tool(Path folder, List<String> command) {

    Tool with(String... words) {
      return new Tool(folder, line(words));
    }

    /** What it prints. */
    String run(String... words) {
      return Programs.output(folder, line(words)).strip();
    }

    /** Whether it is installed, succeeds, and has something to say. */
    boolean prints(String... words) {
      try {
        return !run(words).isEmpty();
      } catch (ServerFailed notInstalled) {
        return false;
      }
    }

    List<String> line(String... words) {
      return Stream.concat(command.stream(), Arrays.stream(words)).toList();
    }
  }
}
