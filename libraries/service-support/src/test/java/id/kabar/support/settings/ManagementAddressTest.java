package id.kabar.support.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

class ManagementAddressTest {

  static class Application {}

  @ParameterizedTest
  @CsvSource({
    "--server.address=127.0.0.1 --management.server.port=9080, 127.0.0.1",
    "--server.address=::1 --management.server.port=0 --server.port=0, ::1",
    "--server.address=127.0.0.1 --management.server.port=9080 --management.server.address=, 127.0.0.1",
    "--server.address=127.0.0.1 --management.server.port=9080 --management.server.address=0.0.0.0, 0.0.0.0",
    "--server.address=127.0.0.1 --management.server.port=9080 --server.port=9080,",
    "--server.address=127.0.0.1 --management.server.port=8080,",
    "--server.address=127.0.0.1,",
    "--management.server.port=9080,"
  })
  void separatePortFollowsTheServersAddressUnlessItHasItsOwn(String settings, String address) {
    try (var context =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .bannerMode(Banner.Mode.OFF)
            .run(settings.split(" "))) {
      assertThat(context.getEnvironment().getProperty("management.server.address"))
          .isEqualTo(address);
    }
  }
}
