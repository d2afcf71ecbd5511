package id.kabar.support.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A service's end of the link. It listens on the container's own localhost. */
public final class HostLink {

  /** The name of the forwarder's Compose service and of its profile. */
  public static final String PROFILE = "host-link";

  /** For a server folder whose settings name localhost. */
  public static final String SWITCH_ON =
      "the host link is off, so localhost is the container itself; add COMPOSE_PROFILES=host-link to .env, and run `docker compose up -d --wait`";

  /** A driver sees only a closed connection, so the cause is kept here, by port. */
  private static final Map<Integer, String> FAILURES = new ConcurrentHashMap<>();

  private HostLink() {}

  /**
   * Opens the route's ports. Does nothing outside a server folder, which sets KABAR_PROFILES.
   *
   * @throws IllegalArgumentException if the service needs one of the ports itself
   */
  public static void open(Route route, Map<String, String> variables) throws IOException {
    String profiles = variables.get("KABAR_PROFILES");
    if (profiles == null) {
      return;
    }
    if (!isAmong(profiles)) {
      route.ports(variables).forEach(port -> FAILURES.put(port, SWITCH_ON));
      return;
    }
    Optional<String> conflict = route.conflict(variables);
    if (conflict.isPresent()) {
      throw new IllegalArgumentException(conflict.get());
    }
    for (int port : route.ports(variables)) {
      listen(port, route.socket(port));
    }
  }

  /** Whether this value of COMPOSE_PROFILES starts the forwarder. */
  public static boolean isAmong(String profiles) {
    return Stream.of(profiles.split(",")).map(String::strip).anyMatch(PROFILE::equals);
  }

  /** Why the link's last connection to this port failed; empty if it did not. */
  public static Optional<String> failure(int port) {
    return Optional.ofNullable(FAILURES.get(port));
  }

  /** Relays the connections to a port of 127.0.0.1 to a {@link Forwarder}. */
  public static Closeable listen(int port, Path socket) throws IOException {
    var listener = ServerSocketChannel.open(StandardProtocolFamily.INET);
    Relay.serve(
        listener.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port)),
        client -> {
          try (SocketChannel server = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            Optional<String> failure = connect(server, socket, port);
            FAILURES.compute(port, (_, _) -> failure.orElse(null));
            if (failure.isEmpty()) {
              Relay.join(client, server);
            }
          }
        });
    return () -> {
      listener.close();
      FAILURES.remove(port);
    };
  }

  /** Returns the cause of a failure. */
  private static Optional<String> connect(SocketChannel server, Path socket, int port) {
    String forwarder =
        "the container host-link does not run, or does not forward port %s; see `docker compose logs host-link`"
            .formatted(port);
    try {
      server.connect(UnixDomainSocketAddress.of(socket));
      InputStream response = Channels.newInputStream(server);
      int first = response.read();
      if (first == Relay.CONNECTED) {
        return Optional.empty();
      }
      return Optional.of(
          first < 0
              ? forwarder
              : "%c%s at port %s of the host's localhost; check that the server runs and listens there"
                  .formatted(first, new String(response.readAllBytes(), UTF_8), port));
    } catch (IOException unreachable) {
      return Optional.of(forwarder);
    }
  }
}
