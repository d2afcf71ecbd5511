package id.kabar.orders.shopoutbox.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DriverUrlTest {

  @ParameterizedTest
  @CsvSource({
    "ssl-mode=REQUIRED, sslMode=trust",
    "SSL_MODE=preferred&, sslMode=disable",
    "sslmode=require, sslMode=trust",
    "ssl-mode=DISABLED, sslMode=disable",
    "ssl-mode=typo, sslMode=typo",
    "ssl-mode=VERIFY_IDENTITY&ssl-ca=/Ca.pem, sslMode=verify-full&serverSslCert=/Ca.pem",
    "ssl-ca=/ca.pem, serverSslCert=/ca.pem&sslMode=verify-ca",
    "tls=skip-verify, sslMode=trust",
    "tls=preferred, sslMode=disable",
    "sslaccept=accept_invalid_certs, sslMode=trust",
    "sslaccept=strict, sslMode=verify-full",
    "requireSSL=true, sslMode=verify-full",
    "ssl=true&sslMode=trust, sslMode=trust",
    "sslMode=trust&ssl=true, sslMode=trust",
    "tls=false&sessionVariables=a=1, sessionVariables=a=1"
  })
  void translatesForMySql(String given, String expected) {
    assertThat(DriverUrl.of("jdbc:mysql://db/shop?" + given))
        .isEqualTo("jdbc:mariadb://db/shop?" + expected);
  }

  @ParameterizedTest
  @CsvSource({
    "ssl-mode=REQUIRED, sslmode=require",
    "sslMode=verify-full&sslrootcert=/a%20b.pem, sslmode=verify-full&sslrootcert=/a%20b.pem",
    "sslrootcert=system, sslmode=verify-full&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory",
    "sslmode=verify-full&sslfactory=own, sslmode=verify-full&sslfactory=own",
    "sslmode=verify-full&sslkey=/key, sslmode=verify-full&sslkey=/key",
    "sslmode=verify-ca, sslmode=verify-ca",
    "sslmode=require&sslrootcert=/ca.pem, sslmode=verify-ca&sslrootcert=/ca.pem",
    "sslmode=require&sslrootcert=system, sslmode=verify-full&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory",
    "sslmode=disable&sslrootcert=/ca.pem, sslmode=disable&sslrootcert=/ca.pem",
    "sslmode=require&channel_binding=require, sslmode=require&channelBinding=require"
  })
  void translatesForPostgres(String given, String expected) {
    assertThat(DriverUrl.of("jdbc:postgresql://db/shop?" + given))
        .isEqualTo("jdbc:postgresql://db/shop?" + expected);
  }
}
