package id.kabar.relay.operator;

import id.kabar.operators.OperatorAccess;
import id.kabar.operators.OperatorAuthentication;
import id.kabar.operators.OperatorBodyLimit;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

/** Health and metrics are open; every other route requires an operator account. */
@Configuration(proxyBeanMethods = false)
@Import({OperatorAccess.class, OperatorBodyLimit.class})
class OperatorSecurity {

  @Bean
  SecurityFilterChain operatorsOnly(HttpSecurity http, OperatorAuthentication authentication) {
    return authentication.protect(
        http, "operator-credentials", EndpointRequest.to("health", "info", "prometheus"));
  }
}
