package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.MySqlServer;
import id.kabar.testservers.OnlyInProof;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    coveredBy = {"MySqlShopOutboxIT", "LaravelExampleIT"})
class MariaDbShopOutboxIT extends InnoDbContract {

  @ParameterizedTest
  @CsvSource({"kabar_outbox, true", "shop.*, true", "other.*, false"})
  void doctorReportsAGrantToPublic(String target, boolean reported) {
    administer("grant select on " + target + " to public");
    closing(() -> administer("revoke select on " + target + " from public"));

    assertThat(doctor(kabar).toString()).contains(reported ? "is granted to public" : "is usable");
  }

  @Override
  MySqlServer.Product product() {
    return MySqlServer.Product.MARIADB;
  }
}
