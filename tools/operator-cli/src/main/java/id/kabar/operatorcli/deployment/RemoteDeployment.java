package id.kabar.operatorcli.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServiceClient;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** A deployment that is known only by its URLs and an operator's credentials. */
final class RemoteDeployment implements Deployment {

  private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[::1]");

  private final Map<TargetSetting, String> settings;
  private @Nullable String password;

  RemoteDeployment(Map<TargetSetting, String> settings, @Nullable String defaultPassword) {
    if (settings.keySet().stream().noneMatch(TargetSetting::isUrl)) {
      throw new IllegalArgumentException(
          "A remote deployment needs --context, --orders-url, --relay-url or --notifications-url.");
    }
    this.settings = Map.copyOf(settings);
    String file = settings.get(TargetSetting.PASSWORD_FILE);
    this.password = file == null ? defaultPassword : readPassword(file);
  }

  @Override
  public boolean hasUrl(OperatorApi service) {
    return settings.containsKey(TargetSetting.urlOf(service));
  }

  @Override
  public ServiceClient operator(OperatorApi service) {
    String user = settings.getOrDefault(TargetSetting.USER, "operator");
    ServiceClient client =
        ServiceClient.of(url(service)).as(user, password(user)).withTimeout(TIMEOUT);
    String caFile = settings.get(TargetSetting.CA_FILE);
    return caFile == null ? client : client.trusting(trust(Path.of(caFile)));
  }

  private URI url(OperatorApi service) {
    TargetSetting setting = TargetSetting.urlOf(service);
    String value = settings.get(setting);
    if (value == null) {
      throw new IllegalArgumentException(
          "This command needs the URL of %s. Set %s or %s, or add it to the context."
              .formatted(service, setting.option(), setting.variable()));
    }
    URI url = URI.create(value);
    if (url.getScheme().equals("http") && !LOOPBACK.matcher(url.getHost()).matches()) {
      Terminal.error("warning: %s is not HTTPS, so the password is sent unencrypted.", url);
    }
    return url;
  }

  private String password(String user) {
    if (password == null) {
      password =
          Optional.ofNullable(System.console())
              .filter(Console::isTerminal)
              .map(console -> console.readPassword("Password for %s: ", user))
              .map(String::new)
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "No password for %s. Use --password-file, KABAR_PASSWORD_FILE or KABAR_PASSWORD."
                              .formatted(user)));
    }
    return password;
  }

  /** The first line, without the byte order mark that Windows editors add. */
  private static String readPassword(String file) {
    try {
      String text =
          file.equals("-")
              ? new String(System.in.readAllBytes(), UTF_8)
              : Files.readString(Path.of(file));
      return text.replace("\uFEFF", "")
          .lines()
          .findFirst()
          .filter(line -> !line.isBlank())
          .orElseThrow(
              () -> new IllegalArgumentException("The password file %s is empty.".formatted(file)));
    } catch (IOException e) {
      throw new IllegalArgumentException("Cannot read the password file: " + e, e);
    }
  }

  private static SSLContext trust(Path caFile) {
    try (InputStream pem = Files.newInputStream(caFile)) {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (Certificate certificate :
          CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        trusted.setCertificateEntry("ca-" + trusted.size(), certificate);
      }
      if (trusted.size() == 0) {
        throw new CertificateException("the file is empty");
      }
      var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(trusted);
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, managers.getTrustManagers(), null);
      return tls;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "Cannot read PEM certificates from --ca-file %s: %s".formatted(caFile, e), e);
    }
  }
}
