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
 * Debian's Dovecot on two loopback ports. It serves one mailbox of a {@link Postfix}, with that
 * server's login and certificate.
 */
public final class DovecotImap implements AutoCloseable {

  private static final String SERVER =
      """
      base_dir = @HOME@/run
      state_dir = @HOME@/state
      log_path = /dev/stderr
      listen = 127.0.0.1
      protocols = imap
      ssl_cert = <@CERTIFICATE@
      ssl_key = <@KEY@
      auth_failure_delay = 0
      mail_location = maildir:@MAILDIR@
      passdb {
        driver = static
        args = password=@PASSWORD@
      }
      userdb {
        driver = static
        args = uid=65534 gid=65534
      }
      service anvil {
        unix_listener anvil-auth-penalty {
          mode = 0
        }
      }
      service imap-login {
        inet_listener imap {
          port = @PORT@
        }
        inet_listener imaps {
          port = @TLS_PORT@
        }
      }
      """;

  private final Path home;
  private final ServerProcess process;

  private DovecotImap(Path home, ServerProcess process) {
    this.home = home;
    this.process = process;
  }

  /**
   * Starts the server, or skips the test if it cannot run here.
   *
   * @param settings additional lines of dovecot.conf
   */
  public static DovecotImap start(Postfix postfix, String mailbox, String... settings)
      throws IOException {
    Path program = ExternalProgram.require("dovecot");
    if (!Files.exists(Path.of("/usr/lib/dovecot/imap"))) {
      throw ExternalProgram.missing("dovecot-imapd is not installed");
    }
    Path home = Files.createTempDirectory("kabar-dovecot");
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
    List<Integer> ports = List.of(Ports.free(), Ports.free());
    Path file =
        Files.writeString(
            home.resolve("dovecot.conf"),
            SERVER
                    .replace("@HOME@", home.toString())
                    .replace("@CERTIFICATE@", postfix.certificate().toString())
                    .replace("@KEY@", postfix.certificate().resolveSibling("key.pem").toString())
                    .replace("@MAILDIR@", postfix.maildirOf(mailbox).toString())
                    .replace("@PASSWORD@", Postfix.PASSWORD)
                    .replace("@PORT@", ports.getFirst().toString())
                    .replace("@TLS_PORT@", ports.getLast().toString())
                + String.join("\n", settings)
                + "\n");
    ServerProcess process =
        ServerProcess.of(
            "dovecot",
            ports,
            ServerLogs.create("dovecot"),
            List.of(program.toString(), "-F", "-c", file.toString()),
            Map.of(),
            "starting up");
    process.start();
    return new DovecotImap(home, process);
  }

  /** Accepts only XOAUTH2, with a token of this issuer. */
  public static DovecotImap startWithTokens(Postfix postfix, String mailbox, OidcIssuer issuer)
      throws IOException {
    Path check = DovecotSasl.writeTokenCheck(postfix.certificate().resolveSibling("."), issuer);
    return start(
        postfix,
        mailbox,
        "auth_mechanisms = xoauth2",
        "passdb {",
        "driver = oauth2",
        "args = " + check,
        "}");
  }

  /** The port that offers STARTTLS. */
  public int port() {
    return process.ports().getFirst();
  }

  public int tlsPort() {
    return process.ports().getLast();
  }

  /** At the end of each session, it logs how many headers and bodies it has served. */
  public String log() throws IOException {
    return Files.readString(process.log());
  }

  @Override
  public void close() throws IOException {
    process.stop();
    FileSystemUtils.deleteRecursively(home);
  }
}
