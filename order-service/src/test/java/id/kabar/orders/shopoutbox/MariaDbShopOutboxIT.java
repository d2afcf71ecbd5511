package id.kabar.orders.shopoutbox;

import id.kabar.testservers.MySqlServer;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MariaDbShopOutboxIT extends InnoDbContract {

  @Override
  MySqlServer.Product product() {
    return MySqlServer.Product.MARIADB;
  }
}
