package id.kabar.operators;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.Filter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.web.SpringJUnitWebConfig;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

/** The application has no routes, so an admitted request gets 404. */
@SpringJUnitWebConfig
@TestPropertySource(
    properties = {
      "operator.password=secret",
      "operator.users.guest.password=secret",
      "operator.users.guest.read-only=true",
      "operator.users.agent.password=secret",
      "operator.users.agent.role=support",
      "operator.pause-after-failure=0s"
    })
class OperatorAuthenticationTest {

  @Configuration(proxyBeanMethods = false)
  @EnableWebSecurity
  @Import(OperatorAccess.class)
  static class Port {

    @Bean
    SecurityFilterChain operatorsOnly(HttpSecurity http, OperatorAuthentication authentication) {
      return authentication.protect(http, "operator-credentials");
    }
  }

  private final MockMvcTester http;

  OperatorAuthenticationTest(
      @Autowired WebApplicationContext context, @Autowired Filter springSecurityFilterChain) {
    http = MockMvcTester.from(context, it -> it.addFilters(springSecurityFilterChain).build());
  }

  @ParameterizedTest
  @CsvSource({
    "GET, operator, 404",
    "HEAD, operator, 404",
    "POST, operator, 404",
    "DELETE, operator, 404",
    "GET, guest, 404",
    "HEAD, guest, 404",
    "POST, guest, 403",
    "DELETE, guest, 403",
    "GET, agent, 403",
    "POST, agent, 403",
    "GET, nobody, 401",
    "HEAD, nobody, 401"
  })
  void admitsEachRoleOnlyToItsMethods(String method, String operator, int status) {
    assertThat(
            http.method(HttpMethod.valueOf(method))
                .uri("/")
                .header(
                    HttpHeaders.AUTHORIZATION,
                    "Basic " + HttpHeaders.encodeBasicAuth(operator, "secret", UTF_8)))
        .hasStatus(status);
  }
}
