package id.kabar.faulttesting.chaos;

import static id.kabar.localstack.Service.EMAIL_STUB;
import static id.kabar.localstack.Service.KAFKA;
import static id.kabar.localstack.Service.NOTIFICATION_SERVICE;
import static id.kabar.localstack.Service.ORDER_SERVICE;
import static id.kabar.localstack.Service.OUTBOX_RELAY;
import static id.kabar.localstack.Service.POSTGRES;
import static java.util.Objects.requireNonNull;

import id.kabar.faulttesting.history.History;
import id.kabar.localstack.InstanceName;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.KafkaServer;
import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Prepares a stack for fault injection with proxies, adjustable clocks and small disks. */
final class FaultInjector implements AutoCloseable {

  private static final String DATABASE = "SPRING_DATASOURCE_URL";
  private static final String BROKER = "SPRING_KAFKA_BOOTSTRAP_SERVERS";

  private final LocalStack stack;
  private final Shop shop;
  private final Map<Link, TcpProxy> proxies = new EnumMap<>(Link.class);
  private final Map<String, Connection> transactions = new ConcurrentHashMap<>();
  private final @Nullable Clocks clocks;
  private boolean hasDisks;

  /**
   * @param stack a new stack that has not started
   * @param live receives a line for each kind of fault that this machine does not support
   */
  FaultInjector(LocalStack stack, Shop shop, Consumer<String> live) {
    this.stack = stack;
    this.shop = shop;
    for (Link link : Link.values()) {
      boolean kafka = link.called == KAFKA;
      int target = kafka ? Ports.free() : stack.port(link.called);
      TcpProxy proxy = TcpProxy.to(target);
      proxies.put(link, proxy);
      if (kafka) { // the broker must advertise the proxy's port
        stack.with(new KafkaServer.Listener(target, proxy.port()));
      }
      if (link.caller != null) {
        stack.with(link.caller, link.setting, link.value.formatted("localhost:" + proxy.port()));
      }
    }
    stack.with(
        NOTIFICATION_SERVICE,
        "EMAIL_HTTP_IDEMPOTENT_URL",
        url(Link.NOTIFICATION_TO_PROVIDER).toString());
    stack.with(OUTBOX_RELAY, "RELAY_ROUTES_CHAOSPROBE", History.PROBE_TOPIC);
    clocks = Clocks.in(stack, stack.home().resolve("clocks"));
    if (clocks == null) {
      live.accept("SKIPPED: clock faults, which require libfaketime");
    }
    try {
      disks(stack).forEach(Disk::mount);
      hasDisks = true;
    } catch (ServerFailed e) {
      live.accept("SKIPPED: disk faults, which require root: " + e.getMessage());
    }
  }

  /** The disks of PostgreSQL and Kafka. */
  static List<Disk> disks(LocalStack stack) {
    return List.of(disk(stack, POSTGRES), disk(stack, KAFKA));
  }

  private static Disk disk(LocalStack stack, Service service) {
    return new Disk(stack.home().resolve(service.label()));
  }

  boolean allows(Fault fault) {
    return switch (fault.kind()) {
      case CLOCK -> clocks != null;
      case DISKFULL -> hasDisks;
      default -> true;
    };
  }

  LocalStack stack() {
    return stack;
  }

  Shop shop() {
    return shop;
  }

  ServerProcess process(InstanceName name) {
    return stack.instance(name.toString());
  }

  /** The caller's end of a proxy. */
  URI url(Link link) {
    return URI.create("http://localhost:" + proxy(link).port());
  }

  TcpProxy proxy(Link link) {
    return requireNonNull(proxies.get(link));
  }

  Disk disk(Service service) {
    return disk(stack, service);
  }

  Clocks clocks() {
    return requireNonNull(clocks);
  }

  void failProvider(String json) {
    ServiceClient.of(stack.emailStub()).call("PUT", "/__admin/faults", json).orFail();
  }

  void resetProvider() {
    ServiceClient.of(stack.emailStub()).call("DELETE", "/__admin/faults", null).orFail();
  }

  void holdTransaction(String database) {
    try {
      Connection connection = stack.postgres().connect(database);
      transactions.put(database, connection);
      connection.setAutoCommit(false);
      connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      try (var statement = connection.createStatement()) {
        // Acquires a transaction id and a snapshot.
        statement.execute("select pg_current_xact_id(), count(*) from pg_class");
      }
    } catch (SQLException e) {
      throw new ServerFailed(String.valueOf(e.getMessage()), e);
    }
  }

  void endTransaction(String database) {
    try (Connection connection = transactions.remove(database)) {
      if (connection != null) {
        connection.rollback();
      }
    } catch (SQLException e) {
      throw new ServerFailed(String.valueOf(e.getMessage()), e);
    }
  }

  /** Reverts all faults except those of processes. */
  void revertAll() {
    proxies.values().forEach(proxy -> proxy.become(TcpProxy.Condition.WHOLE));
    disks(stack).forEach(Disk::free);
    if (clocks != null) {
      clocks.resetAll();
    }
    List.copyOf(transactions.keySet()).forEach(this::endTransaction);
  }

  /** Call after the stack has stopped. */
  @Override
  public void close() {
    proxies.values().forEach(TcpProxy::close);
    disks(stack).forEach(Disk::unmount);
  }

  /** A network link between two services, routed through its own proxy. */
  enum Link {
    CUSTOMERS_TO_ORDERS(null, ORDER_SERVICE, "", ""),
    ORDERS_TO_POSTGRES(ORDER_SERVICE, POSTGRES, DATABASE, "jdbc:postgresql://%s/orders"),
    RELAY_TO_POSTGRES(OUTBOX_RELAY, POSTGRES, DATABASE, "jdbc:postgresql://%s/orders"),
    RELAY_TO_KAFKA(OUTBOX_RELAY, KAFKA, BROKER, "%s"),
    NOTIFICATION_TO_POSTGRES(
        NOTIFICATION_SERVICE, POSTGRES, DATABASE, "jdbc:postgresql://%s/notifications"),
    NOTIFICATION_TO_KAFKA(NOTIFICATION_SERVICE, KAFKA, BROKER, "%s"),
    NOTIFICATION_TO_PROVIDER(NOTIFICATION_SERVICE, EMAIL_STUB, "EMAIL_URL", "http://%s"),
    ORDERS_TO_SHOP(ORDER_SERVICE, POSTGRES, "ORDERS_SHOPOUTBOX_URL", "jdbc:postgresql://%s/shop");

    private final @Nullable Service caller;
    private final Service called;
    private final String setting;
    private final String value;

    /**
     * @param setting the caller's setting that holds the address
     * @param value of that setting, given an address
     */
    Link(@Nullable Service caller, Service called, String setting, String value) {
      this.caller = caller;
      this.called = called;
      this.setting = setting;
      this.value = value;
    }

    /** The services affected by a cut; other callers still reach the target. */
    Set<String> parties() {
      if (this == NOTIFICATION_TO_PROVIDER) {
        return Set.of(EMAIL_STUB.label());
      }
      return Set.of(caller == null ? "customers" : caller.label());
    }

    @Override
    public String toString() {
      if (this == ORDERS_TO_SHOP) {
        return "order-service → the shop's database";
      }
      return "%s → %s".formatted(caller == null ? "customers" : caller, called);
    }
  }
}
