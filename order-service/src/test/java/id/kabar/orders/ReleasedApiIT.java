package id.kabar.orders;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.ReleasedApi;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Programs written for a released version go on working. */
@WholeService
class ReleasedApiIT {

  @Autowired Shop shop;

  @ParameterizedTest
  @ValueSource(strings = {"95fbc1c", "b4995bc", "c500626", "72706e0"})
  void keepsReleasedRoutesParametersAndFields(String release) throws IOException {
    assertThat(ReleasedApi.missingFrom(shop.get("/v3/api-docs").json(), release)).isEmpty();
  }
}
