package id.kabar.orders.shopoutbox;

import id.kabar.testservers.MySqlServer;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MySqlShopOutboxIT extends InnoDbContract {

  @Override
  MySqlServer.Product product() {
    return MySqlServer.Product.MYSQL;
  }
}
