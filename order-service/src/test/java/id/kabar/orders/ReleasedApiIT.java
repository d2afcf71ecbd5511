package id.kabar.orders;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.ReleasedApi;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Programs written for the last release go on working. */
@WholeService
class ReleasedApiIT {

  @Autowired Shop shop;

  @Test
  void keepsReleasedRoutesParametersAndFields() throws IOException {
    assertThat(ReleasedApi.missingFrom(shop.get("/v3/api-docs").json())).isEmpty();
  }
}
