package id.kabar.operators;

import id.kabar.operators.openapi.OpenApiConventions;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.core.userdetails.UsernameNotFoundException;

/** Import this to get the accounts of {@link OperatorSettings} and their authentication. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(OperatorSettings.class)
@Import({OperatorAccountsDiagnostic.class, SampleSecretsDiagnostic.class, OpenApiConventions.class})
public class OperatorAccess {

  private static final Logger log = LoggerFactory.getLogger(OperatorAccess.class);

  @Bean
  OperatorAuthentication operatorAuthentication(OperatorSettings settings) {
    return new OperatorAuthentication(settings.pauseAfterFailure());
  }

  @Bean
  UserDetailsService operators(OperatorSettings settings) {
    Map<String, OperatorSettings.User> all = settings.all();
    if (all.isEmpty()) {
      log.warn("No operator can log in: set operator.password (OPERATOR_PASSWORD) to allow it");
    }
    return name -> {
      OperatorSettings.User user = all.get(name);
      if (user == null) {
        throw new UsernameNotFoundException(name);
      }
      return User.withUsername(name).password(user.stored()).roles(user.role().name()).build();
    };
  }
}
