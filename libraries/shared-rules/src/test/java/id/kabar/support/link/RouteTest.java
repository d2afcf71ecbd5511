package id.kabar.support.link;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteTest {

  private static final String URL = "ORDERS_SHOP_OUTBOX_URL=jdbc:";
  private static final String HOST = "SPRING_MAIL_HOST=localhost ";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        URL + "postgresql://localhost/shop | [5432] | []",
        URL + "mysql://LocalHost/shop?a=//localhost:1 | [3306] | []",
        URL + "postgresql://db:1,127.0.0.1:6432,localhost:6432/shop | [6432] | []",
        "orders.shopoutbox.url=jdbc:mariadb:sequential://localhost:3307/shop | [3307] | []",
        URL + "postgresql://localhost.example:5432/localhost | [] | []",
        URL + "postgresql://host.docker.internal:5432/shop | [] | []",
        URL + "postgresql://localhost:99999999999/shop | [] | []",
        HOST + "| [] | [25, 465, 587]",
        HOST + "SPRING_MAIL_PORT= | [] | [25, 465, 587]",
        HOST + "SPRING_MAIL_PORT=1025 | [] | [1025]",
        HOST + "SPRING_MAIL_PROPERTIES_MAIL_SMTP_PORT=26 | [] | [26]",
        HOST + "SPRING_MAIL_PORT=../database/5432 | [] | []",
        HOST + "SPRING_MAIL_PORT=0 | [] | []",
        "SPRING_MAIL_HOST=smtp.example.com SPRING_MAIL_PORT=25 | [] | []",
        "EMAIL_BOUNCES_URL=imaps://localhost/Bounces | [] | [993]",
        HOST + "SPRING_MAIL_PORT=25 EMAIL_BOUNCES_URL=imap://127.0.0.1 | [] | [25, 143]"
      })
  void eachServiceGetsOnlyTheLocalPortsOfItsOwnSettings(
      String settings, String database, String mail) {
    assertThat(Route.DATABASE.ports(parse(settings))).hasToString(database);
    assertThat(Route.MAIL.ports(parse(settings))).hasToString(mail);
  }

  @ParameterizedTest
  @CsvSource({
    "DATABASE, " + URL + "mysql://localhost:8080/shop, true",
    "DATABASE, " + URL + "mysql://localhost:9080/shop, true",
    "DATABASE, " + URL + "mysql://localhost:9082/shop, false",
    "DATABASE, " + URL + "mysql://db:8080/shop, false",
    "MAIL, " + HOST + "SPRING_MAIL_PORT=9082, true",
    "MAIL, EMAIL_BOUNCES_URL=imap://localhost:9083, true",
    "MAIL, " + HOST + "SPRING_MAIL_PORT=8080, false"
  })
  void onlyTheServicesOwnPortsConflict(Route route, String settings, boolean conflicts) {
    assertThat(route.conflict(parse(settings)).isPresent()).isEqualTo(conflicts);
  }

  private static Map<String, String> parse(String settings) {
    return Stream.of(settings.split(" "))
        .map(setting -> setting.split("=", 2))
        .collect(toMap(pair -> pair[0], pair -> pair[1]));
  }
}
