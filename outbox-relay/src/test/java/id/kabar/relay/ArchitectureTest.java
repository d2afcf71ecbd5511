package id.kabar.relay;

import static com.tngtech.archunit.core.domain.JavaModifier.PUBLIC;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.time.Clock;
import java.time.Instant;
import java.util.List;

@AnalyzeClasses(packages = "id.kabar.relay", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

  /** A package may use only those before it. */
  private static final List<String> PACKAGES =
      List.of("relay", "outbox", "wakeup", "publish", "monitoring", "maintenance", "operator");

  @ArchTest
  static void packagesDependInOneDirection(JavaClasses relay) {
    for (int i = 1; i < PACKAGES.size(); i++) {
      noClasses()
          .that()
          .resideInAnyPackage(
              PACKAGES.subList(0, i).stream().map(name -> ".." + name).toArray(String[]::new))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("id.kabar.relay." + PACKAGES.get(i))
          .check(relay);
    }
  }

  @ArchTest
  static void typeIsPublicOnlyIfAnotherPackageUsesIt(JavaClasses relay) {
    assertThat(relay)
        .filteredOn(type -> type.isTopLevelClass() && type.getModifiers().contains(PUBLIC))
        .filteredOn(
            type ->
                type.getDirectDependenciesToSelf().stream()
                    .allMatch(use -> use.getOriginClass().getPackage().equals(type.getPackage())))
        .extracting(JavaClass::getSimpleName)
        .as("public for tests and for the driver")
        .containsExactlyInAnyOrder("OutboxRelayApplication", "PromptSocketFactory");
  }

  @ArchTest
  static final ArchRule statementsAreRunByTheirOwnSessionsOrThroughSpring =
      noClasses()
          .that()
          .haveSimpleNameNotEndingWith("Sql")
          .and()
          .doNotHaveSimpleName("Outbox")
          .and()
          .doNotHaveSimpleName("DatabaseSession")
          .and()
          .doNotHaveSimpleName("WakeUpListener")
          .and()
          .doNotHaveSimpleName("WakeUpLock")
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(PreparedStatement.class, Statement.class);

  /** The host's clock only dates outages for health and metrics. */
  @ArchTest
  static final ArchRule dueTimesAndLeasesAreByTheDatabasesClockAlone =
      noClasses()
          .that()
          .doNotHaveSimpleName("PublishConfiguration")
          .and()
          .doNotHaveSimpleName("RelayMetrics")
          .and()
          .doNotHaveSimpleName("Availability")
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(Clock.class)
          .orShould()
          .callMethod(Instant.class, "now")
          .orShould()
          .callMethod(System.class, "currentTimeMillis");

  /**
   * Else "30" is "۳۰" on a Persian machine, in health, in SQL and in what an operator filters by.
   */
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
  static final ArchRule relayKnowsNoOtherService =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "id.kabar.orders..", "id.kabar.notification..", "id.kabar.emailstub..");
}
