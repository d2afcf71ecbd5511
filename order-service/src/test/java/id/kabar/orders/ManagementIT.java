package id.kabar.orders;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.TestPostgres;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

@WholeService
class ManagementIT {

  @Autowired Shop shop;

  @ParameterizedTest
  @ValueSource(strings = {"health", "health/liveness", "health/readiness", "info", "prometheus"})
  void isOpenForWhoWatches(String path) {
    assertThat(shop.manage("/actuator/" + path).status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "env", "beans", "heapdump", "loggers", "shutdown", "flyway"})
  void showsNothingElse(String path) {
    assertThat(shop.manage("/actuator/" + path).status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/orders", "/v3/api-docs", "/actuator"})
  void hasNothingOfTheApi(String path) {
    assertThat(shop.manage(path).status()).isEqualTo(404);
  }

  @Test
  void readinessKnowsTheDatabaseAndLivenessDoesNot() {
    assertThat(shop.manage("/actuator/health/readiness").json().get("components").propertyNames())
        .containsExactlyInAnyOrder("db", "dbWritable", "readinessState");
    assertThat(shop.manage("/actuator/health/liveness").body()).isEqualTo("{\"status\":\"UP\"}");
    assertThat(shop.manage("/actuator/health").body()).doesNotContain("details");
  }

  @Test
  void doctorWarnsOfAChangedCollation() {
    String name = shop.sql().queryForObject("select current_database()", String.class);
    JdbcClient admin = TestPostgres.shared().admin().client();
    admin
        .sql("update pg_database set datcollversion = '0.1' where datname = ?")
        .param(name)
        .update();
    try {
      assertThat(shop.get("/diagnostics", Shop.operator()).body())
          .contains("The collation of the database " + name + " has changed from version 0.1");
    } finally {
      admin
          .sql(
              "update pg_database set datcollversion = pg_database_collation_actual_version(oid) where datname = ?")
          .param(name)
          .update();
    }
    assertThat(shop.get("/diagnostics", Shop.operator()).body()).doesNotContain("collation");
  }

  @Test
  void countsWhatItAppendsAndRings() {
    shop.pay(shop.placeOrder());

    assertThat(shop.manage("/actuator/prometheus").body())
        .contains("outbox_appended_total{type=\"OrderPaid\"}")
        .contains("outbox_appended_total{type=\"EmailRequested\"}")
        .contains("outbox_doorbell_rings_total")
        .contains("outbox_doorbell_losses_total")
        .contains("spring_data_repository_invocations_seconds_count")
        .contains("http_server_requests_seconds_count");
  }

  @Test
  void saysWhichServiceItIs() {
    assertThat(shop.manage("/actuator/info").text("service")).isEqualTo("order-service");
  }
}
