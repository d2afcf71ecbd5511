package id.kabar.orders.shopoutbox.connection;

import id.kabar.orders.shopoutbox.connection.GreetingSockets.Greeting;
import id.kabar.support.link.HostLink;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections, and backs off and then stops after failed handshakes with MySQL or MariaDB.
 * They block a host, for all its users, after 100 in a row, however far apart. An unreachable
 * server and a rejected login count neither there nor here. It also backs off after rejected logins
 * to any database, because hosted ones ban an address for them.
 */
final class HandshakeLimit {

  /** Leaves room for restarts, and for replicas behind one address. */
  static final int MAX_FAILURES = 15;

  private static final long FIRST_PAUSE_SECONDS = 5;
  private static final int MAX_PAUSE_SECONDS = 600;

  /** A password that is corrected in the database works after this time at the latest. */
  private static final int MAX_LOGIN_PAUSE_SECONDS = 300;

  /** The server's own reports of a bad or interrupted handshake. */
  private static final Set<Integer> HANDSHAKE_ERRORS = Set.of(1043, 1156, 1158, 1159, 1160, 1161);

  /** One per process, so that no caller can have a count of its own. */
  private static final Map<ShopOutboxSettings, HandshakeLimit> BY_SETTINGS =
      new ConcurrentHashMap<>();

  private final LongSupplier nanoTime;
  private int failures;
  private int timeouts;
  private int rejectedLogins;
  private long pausedUntil;
  private @Nullable Fault fault;

  HandshakeLimit(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  static HandshakeLimit of(ShopOutboxSettings settings) {
    return BY_SETTINGS.computeIfAbsent(settings, _ -> new HandshakeLimit(System::nanoTime));
  }

  Connection connect(ShopOutboxSettings settings) {
    rejectIfPaused();
    var greeting = new AtomicReference<>(Greeting.NONE);
    try {
      Connection connection =
          ScopedValue.where(GreetingSockets.GREETING, greeting)
              .call(
                  () ->
                      Dialect.of(settings.url())
                          .connect(
                              DriverUrl.of(settings.url()),
                              settings.username(),
                              settings.password()));
      reset();
      return connection;
    } catch (SQLException failure) {
      Fault cause = Fault.ofConnecting(failure);
      if (cause.kind() == Fault.Kind.LOGIN_REJECTED) {
        throw new Fault.Diagnosed(countLogin(cause));
      }
      if (cause.kind() == Fault.Kind.UNAVAILABLE && greeting.get() == Greeting.NONE) {
        cause = linkFault(settings).orElse(cause);
      }
      if (greeting.get() == Greeting.TIMED_OUT) {
        slowDown(cause);
      }
      throw new Fault.Diagnosed(
          greeting.get() == Greeting.RECEIVED && !isRejection(failure) ? count(cause) : cause);
    }
  }

  private static Optional<Fault> linkFault(ShopOutboxSettings settings) {
    return HostLink.failureOf(settings.url()).map(why -> new Fault(Fault.Kind.UNAVAILABLE, why));
  }

  private synchronized void rejectIfPaused() {
    if (fault != null && (failures >= MAX_FAILURES || nanoTime.getAsLong() - pausedUntil < 0)) {
      throw new Fault.Diagnosed(fault);
    }
  }

  private synchronized void reset() {
    failures = 0;
    timeouts = 0;
    rejectedLogins = 0;
    fault = null;
  }

  private static boolean isRejection(SQLException failure) {
    return Fault.sqlCauses(failure).stream()
        .map(SQLException::getErrorCode)
        .anyMatch(code -> code > 0 && !HANDSHAKE_ERRORS.contains(code));
  }

  /** A slow server counts these too. They never stop the reader, because an outage must heal. */
  private synchronized void slowDown(Fault cause) {
    if (++timeouts > MAX_FAILURES && failures < MAX_FAILURES) {
      pauseAfter(timeouts - MAX_FAILURES, MAX_PAUSE_SECONDS);
      fault = cause;
    }
  }

  private synchronized Fault countLogin(Fault cause) {
    long seconds = pauseAfter(++rejectedLogins, MAX_LOGIN_PAUSE_SECONDS);
    fault = cause.withNote("followed by a pause of " + seconds + " s");
    return fault;
  }

  private long pauseAfter(int attempts, int maxSeconds) {
    long seconds = (long) Math.min(FIRST_PAUSE_SECONDS * Math.pow(2, attempts - 1), maxSeconds);
    pausedUntil = nanoTime.getAsLong() + TimeUnit.SECONDS.toNanos(seconds);
    return seconds;
  }

  private synchronized Fault count(Fault cause) {
    long seconds = pauseAfter(++failures, MAX_PAUSE_SECONDS);
    String pause =
        "failed handshake %s of at most %s, followed by a pause of %s s"
            .formatted(failures, MAX_FAILURES, seconds);
    fault =
        failures < MAX_FAILURES
            ? cause.withNote(pause)
            : new Fault(Fault.Kind.STOPPED, cause.toString());
    return fault;
  }
}
