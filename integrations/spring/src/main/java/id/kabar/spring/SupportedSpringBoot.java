package id.kabar.spring;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Rejects an old Spring Boot. As a condition, it runs before any class that needs a newer one. */
final class SupportedSpringBoot implements Condition {

  @Override
  public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
    require(SpringBootVersion.getVersion());
    return true;
  }

  static void require(String version) {
    if (version.matches("(2|3\\.[0-4])\\..*")) {
      throw new StartupFailure(
          "Kabar's starter requires Spring Boot 3.5 or later, but this is " + version + ".",
          "Upgrade Spring Boot, or set kabar.mail.enabled=false to send without Kabar.");
    }
  }
}
