package id.kabar.testservers;

import id.kabar.localstack.servers.OsProcess;
import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A real MariaDB or MySQL 8 on a loopback port. It reads no option files, and keeps its port and
 * data across {@link #stop()}, {@link #kill()} and {@link #start()}.
 */
public final class MySqlServer extends ServerProcess {

  /** The product to start. */
  public enum Product {
    MARIADB("mariadbd"),

    /** .ci/install-tools gives the program this name, because MariaDB also has a mysqld. */
    MYSQL("mysqld-8");

    private final String program;

    Product(String program) {
      this.program = program;
    }

    private List<String> options() {
      return switch (this) {
        case MARIADB -> List.of("--innodb-log-file-size=16M");
        case MYSQL ->
            List.of("--innodb-redo-log-capacity=16M", "--loose-mysqlx=off", "--skip-log-bin");
      };
    }
  }

  private final Product product;
  private final Path program;
  private final Path folder;
  private final List<String> extraOptions;

  private MySqlServer(
      Product product, Path program, Path folder, Path log, List<String> extraOptions) {
    super(product.program, List.of(Ports.free()), log);
    this.product = product;
    this.program = program;
    this.folder = folder;
    this.extraOptions = extraOptions;
  }

  /**
   * Starts an empty server, or skips the test if the product is not installed.
   *
   * @param options such as {@code --default-time-zone=+07:00} or {@code
   *     --character-set-server=latin1}; the defaults are the machine's time zone and utf8mb4
   */
  public static MySqlServer start(Product product, String... options) {
    Path program = ExternalProgram.require(product.program);
    ExternalProgram.require("mariadb");
    return Embedded.started(
        product.program,
        (folder, log) -> new MySqlServer(product, program, folder, log, List.of(options)));
  }

  /** Creates a database, and returns it as its owner, whose name and password are {@code name}. */
  public Database createDatabase(String name) {
    client("--execute=create database `%s`".formatted(name));
    return createUser(name, name, "all on `%s`.*".formatted(name));
  }

  /**
   * Creates a user whose password is its name, and returns the database as that user.
   *
   * @param privileges such as {@code select, update on kabar_outbox}
   */
  public Database createUser(String database, String user, String privileges) {
    execute(
        database,
        "create user '%1$s' identified by '%1$s'; grant %2$s to '%1$s'"
            .formatted(user, privileges));
    // Without TLS, MySQL's default authentication needs the server's public key.
    String parameters = product == Product.MYSQL ? "?allowPublicKeyRetrieval=true" : "";
    return new Database(
        "jdbc:mariadb://127.0.0.1:" + port() + "/" + database + parameters, user, user);
  }

  /**
   * Runs one or several statements as root, without a JDBC driver.
   *
   * @return a line per row, with tabs between the columns
   */
  public List<String> execute(String database, String sql) {
    return client("--database=" + database, "--execute=" + sql);
  }

  private List<String> client(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                ExternalProgram.require("mariadb").toString(),
                "--no-defaults",
                "--protocol=socket",
                "--skip-ssl", // loading the trusted certificates would take most of a call's time
                socket(),
                "--user=root",
                "--default-character-set=utf8mb4",
                "--batch",
                "--raw",
                "--skip-column-names"));
    command.addAll(List.of(arguments));
    return Programs.output(folder, command).lines().toList();
  }

  @Override
  protected void prepare() throws IOException {
    if (Files.exists(folder.resolve("data"))) {
      return;
    }
    Programs.output(
        folder,
        switch (product) {
          case MARIADB ->
              withStorage(
                  ExternalProgram.require("mariadb-install-db"),
                  "--auth-root-authentication-method=normal",
                  "--skip-test-db");
          case MYSQL -> withStorage(program, "--initialize-insecure");
        });
  }

  @Override
  protected List<String> command() {
    List<String> command =
        withStorage(
            program,
            "--user=" + System.getProperty("user.name"), // neither runs as root without it
            "--bind-address=127.0.0.1",
            "--port=" + port(),
            socket(),
            "--character-set-server=utf8mb4");
    command.addAll(extraOptions);
    return command;
  }

  /** Without fsync: the data survives the end of the process, but not of the machine. */
  private List<String> withStorage(Path executable, String... options) {
    List<String> command =
        new ArrayList<>(
            List.of(
                executable.toString(),
                "--no-defaults", // must be the first option
                "--datadir=" + folder.resolve("data"),
                "--tmpdir=" + folder, // a starting server deletes other servers' temporary tables
                "--skip-name-resolve",
                "--performance-schema=off",
                "--innodb-buffer-pool-size=64M",
                "--innodb-doublewrite=off",
                "--innodb-flush-method=nosync",
                "--innodb-use-native-aio=off"));
    command.addAll(product.options());
    command.addAll(List.of(options));
    return command;
  }

  private String socket() {
    return "--socket=" + folder.resolve("socket");
  }

  @Override
  protected boolean isReady(OsProcess process) {
    return hasLogged("ready for connections");
  }
}
