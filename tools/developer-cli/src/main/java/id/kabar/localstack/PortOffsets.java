package id.kabar.localstack;

import static java.util.stream.Collectors.toSet;

import id.kabar.localstack.servers.Ports;
import java.util.Collections;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds a port offset for another stack. */
public final class PortOffsets {

  public static final int MAXIMUM = 40_000;

  /** Stacks at multiples of this never share a port, even if they are not running now. */
  private static final int STEP = 2_000;

  /** Browsers and Node.js reject it. The Fetch standard's other bad ports are below the stack's. */
  private static final int BAD_PORT = 10_080;

  private PortOffsets() {}

  /** Returns the option that keeps another stack clear of this one and of all ports in use. */
  public static String optionBeside(LocalStack stack) {
    int offset = stack.port(Service.POSTGRES) - Service.POSTGRES.port();
    OptionalInt other = beside(offset, Ports::isFree);
    return "--port-offset " + (other.isPresent() ? Integer.toString(other.getAsInt()) : "N");
  }

  static OptionalInt beside(int offset, IntPredicate isFree) {
    Set<Integer> reserved = portsAt(offset);
    return IntStream.iterate(STEP, other -> other <= MAXIMUM, other -> other + STEP)
        .filter(other -> !portsAt(other).contains(BAD_PORT))
        .filter(other -> Collections.disjoint(reserved, portsAt(other)))
        .filter(other -> portsAt(other).stream().allMatch(isFree::test))
        .findFirst();
  }

  /** Includes the port for webhooks, and those of the instances that {@code scale} can add. */
  static Set<Integer> portsAt(int offset) {
    return Stream.concat(
            Stream.of(Service.NOTIFICATION_SERVICE.port() + 1),
            Stream.of(Service.values()).flatMap(PortOffsets::portsOf))
        .map(port -> port + offset)
        .collect(toSet());
  }

  private static Stream<Integer> portsOf(Service service) {
    return IntStream.rangeClosed(1, service.scalable() ? InstanceName.MOST : 1)
        .boxed()
        .flatMap(number -> service.ports(number).stream());
  }
}
