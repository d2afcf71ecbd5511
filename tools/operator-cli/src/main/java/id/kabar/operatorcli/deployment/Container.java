package id.kabar.operatorcli.deployment;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** One instance of a service: a Compose container or a pod. */
public record Container(String name, String service, Health health) {

  /**
   * The containers of a Compose project's services.
   *
   * @param compose returns the output of {@code docker compose} with these arguments
   */
  public static List<Container> ofCompose(
      Collection<String> services, Function<String[], String> compose) {
    // Named, because Compose would also inspect one-off containers and fail if one has just ended.
    String[] ps =
        Stream.concat(
                Stream.of(
                    "ps", "--all", "--format", "{{.Name}},{{.Service}},{{.State}},{{.Health}}"),
                services.stream())
            .toArray(String[]::new);
    return ofServices(
        services,
        compose
            .apply(ps)
            .lines()
            .map(line -> line.split(",", -1))
            .map(fields -> new Container(fields[0], fields[1], health(fields[2], fields[3])))
            .toList());
  }

  private static Health health(String state, String check) {
    return switch (state) {
      case "running" -> check.isEmpty() || check.equals("healthy") ? Health.UP : Health.NOT_READY;
      case "paused" -> Health.FROZEN;
      default -> Health.DOWN;
    };
  }

  /** The containers of these services, by name. A service without any is listed as down. */
  public static List<Container> ofServices(Collection<String> services, List<Container> existing) {
    return services.stream()
        .flatMap(service -> ofService(service, existing))
        .sorted(Comparator.comparing(Container::name))
        .toList();
  }

  private static Stream<Container> ofService(String service, List<Container> existing) {
    List<Container> found = existing.stream().filter(it -> it.service.equals(service)).toList();
    return found.isEmpty()
        ? Stream.of(new Container(service, service, Health.DOWN))
        : found.stream();
  }
}
