package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.Database;
import id.kabar.testservers.MySqlServer;
import id.kabar.testservers.OnlyInProof;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    except = {
      "batchIsReadOnce",
      "doctorNamesCauseAndFix",
      "eachRowGetsTheOutcomeOfItsOwnEvent",
      "rejectedOutcomeDelaysNoOtherRowAndFailsTheTaskUntilItIsWritten",
      "releasedTableWorksAndGainsOutcomesWithTheStatementOfDoctor",
      "documentedUrlsEncryptAndFailuresNameTls"
    },
    coveredBy = {"PostgresShopOutboxIT", "LaravelExampleIT"})
class MySqlShopOutboxIT extends InnoDbContract {

  @BeforeAll
  void presentOwnCertificate() {
    present(certificate.file(), certificate.file(), certificate.key());
  }

  @Test
  void generatedCertificateIsVerifiedWithoutItsHostName() {
    Path data = Path.of(server.execute("shop", "select @@datadir").getFirst());
    String authority = "&serverSslCert=" + data.resolve("ca.pem");
    closing(this::presentOwnCertificate);
    present(
        data.resolve("ca.pem"), data.resolve("server-cert.pem"), data.resolve("server-key.pem"));

    assertThat(queryAs(at("localhost", "sslMode=verify-ca" + authority), TLS_VERSION))
        .contains("TLS");
    assertTlsFails(at("localhost", "sslMode=verify-full" + authority));
    assertTlsFails(at("127.0.0.1", "sslMode=verify-full"));
  }

  /** The account is as an upgrade from MySQL 8.0 leaves it. */
  @Test
  void accountOfTheFormerDefaultPluginIsARejectedLogin() {
    Database upgraded = server.createUser("shop", "upgraded", "select on shop.*");
    administer(
        "update mysql.user set plugin = 'mysql_native_password', authentication_string = '' where user = 'upgraded'; flush privileges");

    assertThat(doctor(upgraded).toString())
        .contains("rejects the login", "is not loaded", "caching_sha2_password", "pause");
  }

  private void present(Path authority, Path file, Path key) {
    administer(
        "set global ssl_ca = '%s', ssl_cert = '%s', ssl_key = '%s'; alter instance reload tls"
            .formatted(authority, file, key));
  }

  @Override
  MySqlServer.Product product() {
    return MySqlServer.Product.MYSQL;
  }
}
