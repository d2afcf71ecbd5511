package id.kabar.notification;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.RestController;

@AnalyzeClasses(
    packages = "id.kabar.notification",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices().matching("id.kabar.notification.(*)..").should().beFreeOfCycles();

  /** Without cycles, this also fixes the order of deadletter, status, redelivery and support. */
  @ArchTest
  static final ArchRule rulesKnowNeitherHttpNorWording =
      noClasses()
          .that()
          .resideInAnyPackage("..notification.status", "..notification.redelivery")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "..notification.support..",
              "org.springframework.web..",
              "org.springframework.http..");

  @ArchTest
  static final ArchRule othersAreCalledFromTwoPackages =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "id.kabar.notification.provider..",
              "id.kabar.notification.alerts",
              "id.kabar.notification.oauth",
              "id.kabar.notification.orderservice")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.springframework.web.client..", "java.net.http..");

  @ArchTest
  static final ArchRule queuesDoNotComposeEmails =
      noClasses()
          .that()
          .resideInAnyPackage("..notification.inbox", "..notification.deadletter")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("..notification.content..");

  @ArchTest
  static final ArchRule theProviderKnowsNoOrders =
      noClasses()
          .that()
          .resideInAPackage("id.kabar.notification.provider..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("id.kabar.notification.event", "org.apache.kafka..");

  /** Else "30" is "۳۰" on a Persian machine, in SQL and in what programs read. */
  @ArchTest
  static final ArchRule textIsWrittenInNoLocaleOfTheMachine =
      noClasses()
          .should()
          .callMethod(String.class, "formatted", Object[].class)
          .orShould()
          .callMethod(String.class, "format", String.class, Object[].class)
          .orShould()
          .callMethod(String.class, "toLowerCase")
          .orShould()
          .callMethod(String.class, "toUpperCase");

  @ArchTest
  static final ArchRule nobodyOutsideNeedsAControllerOrAConfiguration =
      classes()
          .that()
          .areAnnotatedWith(RestController.class)
          .or()
          .areAnnotatedWith(Configuration.class)
          .should()
          .notBePublic();
}
