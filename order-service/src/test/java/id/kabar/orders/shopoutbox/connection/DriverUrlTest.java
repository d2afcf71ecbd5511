package id.kabar.orders.shopoutbox.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    "ssl=require, sslMode=trust",
    "TLS=Required, sslMode=trust",
    "ssl=require&sslaccept=strict, sslMode=verify-full",
    "ssl=require&ssl-ca=/ca.pem, serverSslCert=/ca.pem&sslMode=verify-full",
    "ssl=require&trustStore=/ca.p12, trustStore=/ca.p12&sslMode=verify-full",
    "useSSL=true&requireSSL=true&verifyServerCertificate=false, sslMode=trust",
    "verifyServerCertificate=FALSE&useSsl=1, sslMode=trust",
    "requireSSL=true&verifyServerCertificate=no, sslMode=trust",
    "useSSL=true&verifyServerCertificate=false&sslMode=DISABLED, sslMode=trust",
    "useSSL=true&verifyServerCertificate=false&sslMode=VERIFY_IDENTITY, sslMode=verify-full",
    "useSSL=false&verifyServerCertificate=false, useSSL=false",
    "useSSL=true&verifyServerCertificate=true, useSSL=true",
    "useSsl=true, useSSL=true",
    "useSSL=True, useSSL=true",
    "usessl=yes, useSSL=true",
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
    "ssl=require, sslmode=require",
    "ssl=require&sslrootcert=/ca.pem, sslrootcert=/ca.pem&sslmode=verify-full",
    "ssl=require&sslrootcert=system, sslmode=verify-full&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory",
    "ssl=true, sslmode=verify-full&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory",
    "sslmode=require&sslrootcert=/ca.pem, sslmode=verify-ca&sslrootcert=/ca.pem",
    "sslmode=require&sslrootcert=system, sslmode=verify-full&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory",
    "sslmode=disable&sslrootcert=/ca.pem, sslmode=disable&sslrootcert=/ca.pem",
    "sslmode=require&channel_binding=require, sslmode=require&channelBinding=require"
  })
  void translatesForPostgres(String given, String expected) {
    assertThat(DriverUrl.of("jdbc:postgresql://db/shop?" + given))
        .isEqualTo("jdbc:postgresql://db/shop?" + expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          jdbc:postgresql://db.example.com/shop                     | ?sslmode=require
          jdbc:postgresql://10.0.0.5:5432/shop?currentSchema=ssl    | &sslmode=require
          jdbc:postgresql://[2001:db8::1]:5432/shop                 | ?sslmode=require
          jdbc:postgresql://[2001:db8::1]/shop                      | ?sslmode=require
          jdbc:postgresql://db:5432,standby.example.com:5432/shop   | ?sslmode=require&targetServerType=primary
          jdbc:postgresql://localhost/shop?host=db.example.com      | &sslmode=require
          jdbc:postgresql://127.example.com/shop                    | ?sslmode=require
          jdbc:postgresql://167772165/shop                          | ?sslmode=require
          jdbc:postgresql://db.example.com/shop?sslcert=/client.pem | &sslmode=require
          jdbc:mariadb://db.example.com:3306/shop                   | ?sslMode=trust
          jdbc:mariadb:sequential://db,db2.example.com/shop         | ?sslMode=trust
          jdbc:mariadb://address=(host=db.example.com)(port=1)/shop | ?sslMode=trust
          jdbc:mariadb://address=(host=127.0.0.1)(port=1)/shop      | ''
          jdbc:mariadb://db.example.com/shop?useSSL=false           | ''
          jdbc:mariadb://db.example.com/shop?useSSL=true            | ''
          jdbc:mariadb://db.example.com/shop?use_ssl=true           | &sslMode=trust
          jdbc:postgresql://db.example.com/shop?useSSL=true         | &sslmode=require
          jdbc:mariadb://db.example.com/shop?sslMode=disable        | ''
          jdbc:postgresql://db.example.com/shop?sslmode=prefer      | ''
          jdbc:postgresql://shop-db:5432/shop.v2                    | ''
          jdbc:postgresql://HOST.docker.internal:5432/shop          | ''
          jdbc:postgresql://127.0.0.2/shop                          | ''
          jdbc:postgresql://[::1]:5432/shop                         | ''
          jdbc:postgresql://[::1]/shop                              | ''
          jdbc:postgresql:shop                                      | ''
          """)
  void encryptsARemoteConnectionUnlessTheUrlStatesAMode(String given, String added) {
    assertThat(DriverUrl.of(given)).isEqualTo(given + added);
  }

  @ParameterizedTest
  @CsvSource({
    "sslMode=PREFERRED, ''",
    "ssl-mode=preferred&connectTimeout=1, connectTimeout=1",
    "connectTimeout=1&tls=preferred, connectTimeout=1",
    "ssl=prefer&SSL_MODE=Prefer, ''",
    "sslMode=PREFERRED&ssl-ca=/ca.pem, ssl-ca=/ca.pem",
    "sslMode=PREFERRED&sslMode=disable, sslMode=disable"
  })
  void preferredOnARemoteMySqlIsLikeNoParameter(String given, String without) {
    String url = "jdbc:mysql://db.example.com/shop?";

    assertThat(DriverUrl.of(url + given)).isEqualTo(DriverUrl.of(url + without));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a,b/shop                                           | a,b/shop?targetServerType=primary
          a:1,[::1]:2/shop?target_session_attrs=read-write   | a:1,[::1]:2/shop?targetServerType=primary
          a,b/shop?target_session_attrs=primary              | a,b/shop?targetServerType=primary
          a,b/shop?target_session_attrs=any                  | a,b/shop?targetServerType=any
          a,b/shop?target_session_attrs=read-only            | a,b/shop?targetServerType=secondary
          a,b/shop?target_session_attrs=standby              | a,b/shop?targetServerType=secondary
          a,b/shop?target_session_attrs=prefer-standby       | a,b/shop?targetServerType=preferSecondary
          a,b/shop?targetServerType=any                      | a,b/shop?targetServerType=any
          /shop?host=a,b&port=1,2                            | /shop?host=a,b&port=1,2&targetServerType=primary
          a/shop?currentSchema=a,b                           | a/shop?currentSchema=a,b
          a/shop?target_session_attrs=read-write             | a/shop
          """)
  void usesThePrimaryOfSeveralHostsUnlessTheUrlSaysOtherwise(String given, String expected) {
    assertThat(DriverUrl.of("jdbc:postgresql://" + given))
        .isEqualTo("jdbc:postgresql://" + expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ssl=false", "tls=0", "requireSSL=false"})
  void acceptsOtherClientsWaysToSwitchTlsOff(String parameter) {
    assertThat(DriverUrl.of("jdbc:mysql://db.example.com/shop?" + parameter))
        .isEqualTo("jdbc:mariadb://db.example.com/shop");
  }
}
