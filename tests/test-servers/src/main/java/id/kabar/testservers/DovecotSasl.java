package id.kabar.testservers;

import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.springframework.util.FileSystemUtils;

/**
 * Debian's Dovecot as Postfix's SASL server on a loopback port. It offers only XOAUTH2, and accepts
 * a token if the issuer reports it as active and as issued for the mailbox that logs in.
 */
public final class DovecotSasl implements AutoCloseable {

  private static final String SERVER =
      """
      base_dir = @HOME@/run
      state_dir = @HOME@/state
      log_path = /dev/stderr
      protocols = none
      ssl = no
      auth_mechanisms = xoauth2
      auth_failure_delay = 0
      passdb {
        driver = oauth2
        args = @HOME@/oauth2.conf
      }
      service auth {
        inet_listener {
          address = 127.0.0.1
          port = @PORT@
        }
      }
      """;

  private final Path home;
  private final ServerProcess process;

  private DovecotSasl(Path home, ServerProcess process) {
    this.home = home;
    this.process = process;
  }

  /** Starts the server, or skips the test if it cannot run here. */
  public static DovecotSasl start(OidcIssuer issuer) throws IOException {
    Path program = ExternalProgram.require("dovecot");
    if (!"root".equals(System.getProperty("user.name"))) {
      throw ExternalProgram.missing("Dovecot can be started only by root");
    }
    Path home = Files.createTempDirectory("kabar-dovecot");
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
    int port = Ports.free();
    writeTokenCheck(home, issuer);
    Path settings =
        Files.writeString(
            home.resolve("dovecot.conf"),
            SERVER.replace("@HOME@", home.toString()).replace("@PORT@", Integer.toString(port)));
    ServerProcess process =
        ServerProcess.of(
            "dovecot",
            List.of(port),
            ServerLogs.create("dovecot"),
            List.of(program.toString(), "-F", "-c", settings.toString()),
            Map.of(),
            "starting up");
    process.start();
    return new DovecotSasl(home, process);
  }

  /** Writes the settings of Dovecot's driver {@code oauth2} into a folder. */
  static Path writeTokenCheck(Path home, OidcIssuer issuer) throws IOException {
    return Files.write(
        home.resolve("oauth2.conf"),
        List.of(
            "introspection_mode = post",
            "introspection_url = " + issuer.tokenUri() + "/introspection",
            "client_id = " + OidcIssuer.CLIENT_ID,
            "client_secret = " + OidcIssuer.CLIENT_SECRET,
            "username_attribute = mailbox",
            "active_attribute = active",
            "active_value = true"));
  }

  public int port() {
    return process.port();
  }

  @Override
  public void close() throws IOException {
    process.stop();
    FileSystemUtils.deleteRecursively(home);
  }
}
