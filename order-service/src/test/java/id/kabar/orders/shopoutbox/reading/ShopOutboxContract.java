package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.origin.RowOrigin;
import id.kabar.orders.intake.recovery.RecoveryState;
import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.orders.shopoutbox.connection.GivenHandshakes;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.recovery.ChangeRows;
import id.kabar.orders.shopoutbox.report.Outcome;
import id.kabar.orders.shopoutbox.report.Reports;
import id.kabar.testservers.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.AdditionalAnswers;
import org.mockito.Mockito;
import org.mockito.stubbing.Answer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.OutputCaptureExtension;

/**
 * What holds on every supported database, with the restricted role and the real use cases. Most
 * tests poll by hand, and let time pass by changing the rows.
 */
@WholeService
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
public abstract class ShopOutboxContract
    implements ApplyingContract,
        WaitingContract,
        BatchCostContract,
        GroupContract,
        IdleContract,
        CorrectionContract,
        OutcomeContract,
        RecoveryContract,
        RetentionContract,
        ErasureContract,
        ExpiredAddressContract,
        ConnectionContract {

  @Autowired Shop api;
  @Autowired private Reports realReports;
  @Autowired private RecoveryState recovery;
  @Autowired ChangeRows changes;

  Database shop;
  Database kabar;

  private final List<Long> accepted = new CopyOnWriteArrayList<>();

  private final List<List<Long>> groups = new CopyOnWriteArrayList<>();
  private final List<AutoCloseable> resources = new ArrayList<>();
  private volatile Function<Long, @Nullable Outcome> interceptor = _ -> null;
  private volatile Consumer<Long> beforeDismissal = _ -> {};
  private volatile AroundGroup aroundGroup = Callable::call;
  private Reports reports;
  ReadingInstance reader;
  ShopConnection connection;
  ShopOutbox outbox;
  private String prefix;

  @BeforeEach
  void createTable() throws IOException {
    administer("drop table if exists kabar_outbox");
    shop.execute(Files.readString(Path.of("../examples/sql", script())));
    administer("grant select, insert, update, delete on kabar_outbox to " + kabar.user());
    prefix = UUID.randomUUID() + "-";
    accepted.clear();
    groups.clear();
    aroundGroup = Callable::call;
    interceptor = _ -> null;
    beforeDismissal = _ -> {};
    reports = observed(realReports);
    reader = reader(kabar);
    connection = closing(new ShopConnection(settings(kabar)));
    outbox = outbox(kabar);
  }

  @AfterEach
  void closeResources() throws Exception {
    for (AutoCloseable resource : resources.reversed()) {
      resource.close();
    }
    resources.clear();
  }

  private Reports observed(Reports real) {
    Answer<Object> delegate = AdditionalAnswers.delegatesTo(real);
    Answer<Object> observer =
        call -> {
          if (call.getMethod().getName().equals("dismiss")) {
            beforeDismissal.accept(call.<RowKey>getArgument(0).id());
          }
          if (call.getMethod().getName().equals("applyGroup")) {
            return observeGroup(() -> real.applyGroup(call.getArgument(0)));
          }
          if (!call.getMethod().getName().equals("apply")) {
            return delegate.answer(call);
          }
          byte[] json = call.getArgument(1);
          if (json != null && json.length > real.maxPayloadBytes() + 1) {
            return new Outcome.Accepted(List.of("loaded beyond the limit"));
          }
          long id = call.<RowOrigin>getArgument(2).key().id();
          Object outcome = interceptor.apply(id);
          outcome = outcome == null ? delegate.answer(call) : outcome;
          if (outcome instanceof Outcome.Accepted) {
            accepted.add(id);
          }
          return outcome;
        };
    return Mockito.mock(Reports.class, Mockito.withSettings().stubOnly().defaultAnswer(observer));
  }

  private Map<RowKey, Outcome> observeGroup(Callable<Map<RowKey, Outcome>> transaction)
      throws Exception {
    Map<RowKey, Outcome> outcomes = aroundGroup.run(transaction);
    List<Long> ids = outcomes.keySet().stream().map(RowKey::id).sorted().toList();
    if (!ids.isEmpty()) {
      groups.add(ids);
      accepted.addAll(ids);
    }
    return outcomes;
  }

  public static ShopOutboxSettings settings(Database database) {
    return settings(database, Duration.ofDays(2));
  }

  static ShopOutboxSettings settings(Database database, Duration payloadRetention) {
    return new ShopOutboxSettings(
        database
            .jdbcUrl()
            .replace("jdbc:mariadb:", "jdbc:mysql:")
            .replace("?allowPublicKeyRetrieval=true", ""),
        database.user(),
        database.password(),
        MAX_WAIT,
        Duration.ofDays(7),
        payloadRetention,
        POLL_INTERVAL);
  }

  /** Kabar's role, with another name of this machine and other parameters in its URL. */
  Database at(String host, String parameters) {
    String url = kabar.jdbcUrl().replaceFirst("//[^:]+([^?]+).*", "//" + host + "$1");
    return new Database(url + "?" + parameters, kabar.user(), kabar.password());
  }

  static String queryAs(Database database, String query) {
    try (var own = new ShopConnection(settings(database))) {
      return own.inTransaction(_ -> own.sql(query).query().singleRow().toString());
    }
  }

  void assertLoginIsRejectedUntil(Database database, Runnable fix) {
    var time = new AtomicLong();
    Function<ShopOutboxSettings, Connection> connect = GivenHandshakes.limitedBy(time::get);
    assertThatThrownBy(() -> connect.apply(settings(database)))
        .hasMessageContainingAll("rejects the login", "has not expired");

    fix.run();

    assertThatThrownBy(() -> connect.apply(settings(database))).hasMessageContaining("pause");
    time.addAndGet(Duration.ofMinutes(5).toNanos());
    closing(connect.apply(settings(database)));
  }

  void assertTlsFails(Database database) {
    assertThat(doctor(database).toString()).as(database.jdbcUrl()).contains("No TLS connection");
  }

  @Override
  public <T extends AutoCloseable> T closing(T resource) {
    resources.add(resource);
    return resource;
  }

  @Override
  public Shop api() {
    return api;
  }

  @Override
  public Database shop() {
    return shop;
  }

  @Override
  public Database kabar() {
    return kabar;
  }

  @Override
  public String prefix() {
    return prefix;
  }

  @Override
  public ShopConnection connection() {
    return connection;
  }

  @Override
  public ReadingInstance reader() {
    return reader;
  }

  @Override
  public ShopOutbox outbox() {
    return outbox;
  }

  @Override
  public RecoveryState recovery() {
    return recovery;
  }

  @Override
  public ChangeRows changes() {
    return changes;
  }

  @Override
  public Reports realReports() {
    return realReports;
  }

  @Override
  public Reports reports() {
    return reports;
  }

  @Override
  public List<Long> accepted() {
    return accepted;
  }

  @Override
  public void intercept(Function<Long, @Nullable Outcome> interceptor) {
    this.interceptor = interceptor;
    aroundGroup = _ -> Map.of(); // so that each row reaches the interceptor
  }

  @Override
  public void aroundEachGroup(AroundGroup around) {
    aroundGroup = around;
  }

  @Override
  public List<List<Long>> groups() {
    return groups;
  }

  @Override
  public void beforeEachDismissal(Consumer<Long> beforeDismissal) {
    this.beforeDismissal = beforeDismissal;
  }

  @Override
  public void use(ReadingInstance reader) {
    this.reader = reader;
  }

  @Override
  public void use(ShopConnection connection) {
    this.connection = connection;
  }
}
