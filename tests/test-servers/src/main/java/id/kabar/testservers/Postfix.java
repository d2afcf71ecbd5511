package id.kabar.testservers;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.localstack.servers.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.FileSystemUtils;

/**
 * Debian's Postfix on a loopback port. It requires STARTTLS and a login, allows three connections,
 * and delivers to local mailboxes only.
 */
public final class Postfix implements AutoCloseable {

  public static final String USERNAME = "shop@toko.example";
  public static final String PASSWORD = "postfix-test-password";
  public static final String SENDER = "no-reply@toko.example";
  public static final int CONNECTION_LIMIT = 3;

  private final Path home;
  private final Path log = ServerLogs.create("postfix");
  private final int port = Ports.free();
  private final List<String> mailboxes;

  /** Postfix is a daemon, and would outlive an interrupted test run. */
  private final Thread stopOnExit = new Thread(this::stop);

  private Postfix(Path home, List<String> mailboxes) {
    this.home = home;
    this.mailboxes = List.copyOf(mailboxes);
  }

  /**
   * Starts the server, or skips the test if it cannot run here.
   *
   * @param mailboxes the recipients that exist
   * @param settings additional lines of main.cf
   */
  public static Postfix start(List<String> mailboxes, String... settings) throws IOException {
    List.of("postfix", "saslpasswd2", "openssl").forEach(ExternalProgram::require);
    if (!"root".equals(System.getProperty("user.name"))) {
      throw ExternalProgram.missing("Postfix can be started only by root");
    }
    Postfix postfix = new Postfix(Files.createTempDirectory("kabar-postfix"), mailboxes);
    postfix.install(settings);
    postfix.control("start");
    Runtime.getRuntime().addShutdownHook(postfix.stopOnExit);
    return postfix;
  }

  public int port() {
    return port;
  }

  /** The self-signed certificate for {@code localhost}, in PEM format. */
  public Path certificate() {
    return home.resolve("certificate.pem");
  }

  /** Sets whether the login may use {@link #SENDER}. Open connections keep the previous rule. */
  public void allowSender(boolean allowed) throws IOException {
    writeSenderOwner(allowed ? USERNAME : "another-login");
    control("reload");
  }

  public Path maildirOf(String mailbox) {
    return home.resolve("mail/" + mailboxes.indexOf(mailbox));
  }

  /** The emails that were delivered to a mailbox, with their headers. */
  public List<String> emailsOf(String mailbox) throws IOException {
    Path folder = maildirOf(mailbox).resolve("new");
    List<String> emails = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (var files = Files.newDirectoryStream(folder)) {
        for (Path file : files) {
          emails.add(Files.readString(file));
        }
      }
    }
    return emails;
  }

  public String log() throws IOException {
    return new String(Files.readAllBytes(log), UTF_8);
  }

  @Override
  public void close() throws IOException {
    Runtime.getRuntime().removeShutdownHook(stopOnExit);
    stop();
    FileSystemUtils.deleteRecursively(home);
  }

  private void stop() {
    try {
      control("stop");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void install(String... settings) throws IOException {
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
    for (String folder : List.of("etc/sasl", "queue", "mail")) {
      Files.createDirectories(home.resolve(folder));
    }
    write("main.cf", template("main.cf") + String.join("\n", settings) + "\n");
    write("master.cf", template("master.cf"));
    write("sasl/smtpd.conf", template("smtpd.conf"));
    write(
        "mailboxes",
        IntStream.range(0, mailboxes.size())
            .mapToObj(i -> mailboxes.get(i).toLowerCase(Locale.ROOT) + " " + i + "/\n")
            .collect(Collectors.joining()));
    writeSenderOwner(USERNAME);
    run(PASSWORD, "saslpasswd2", "-p", "-c", "-f", home + "/sasldb", "-u", "toko.example", "shop");
    run("", "chown", "postfix", "sasldb");
    run("", "chown", "65534", "mail");
    run(
        "",
        "openssl",
        ("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost"
                + " -addext subjectAltName=DNS:localhost -keyout key.pem -out certificate.pem")
            .split(" "));
  }

  private void writeSenderOwner(String login) throws IOException {
    write("senders", SENDER + " " + login + "\n");
  }

  /** Backdated, because Postfix waits for a file that was modified within the last second. */
  private void write(String name, String content) throws IOException {
    Path file = Files.writeString(home.resolve("etc").resolve(name), content);
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(60)));
  }

  private String template(String name) throws IOException {
    return new ClassPathResource("postfix/" + name)
        .getContentAsString(UTF_8)
        .replace("@HOME@", home.toString())
        .replace("@LOG@", log.toString())
        .replace("@PORT@", Integer.toString(port))
        .replace("@CONNECTIONS@", Integer.toString(CONNECTION_LIMIT));
  }

  private void control(String action) throws IOException {
    run("", "postfix", "-c", home + "/etc", action);
  }

  private void run(String input, String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(ExternalProgram.require(program).toString());
    Path output = home.resolve("command.log");
    Process process =
        new ProcessBuilder(command)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try (var stdin = process.getOutputStream()) {
      stdin.write(input.getBytes(UTF_8));
    }
    if (process.onExit().orTimeout(3, TimeUnit.MINUTES).join().exitValue() != 0) {
      throw new IOException(
          command + " failed: " + Files.readString(output) + "Log " + log + ":\n" + log());
    }
  }
}
