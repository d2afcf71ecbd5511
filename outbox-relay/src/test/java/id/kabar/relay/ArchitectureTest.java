package id.kabar.relay;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.time.Clock;
import java.time.Instant;

@AnalyzeClasses(packages = "id.kabar.relay", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule publicIsOnlyWhatOperatorsAndTheDriverNeed =
      classes()
          .that()
          .haveNameNotMatching(".*\\.(OutboxMonitor|OutboxStatus(\\$.*)?|PromptSocketFactory)")
          .should()
          .notBePublic();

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
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(PreparedStatement.class, Statement.class);

  /** The host's clock only dates outages for health and metrics. */
  @ArchTest
  static final ArchRule dueTimesAndLeasesAreByTheDatabasesClockAlone =
      noClasses()
          .that()
          .doNotHaveSimpleName("RelayConfiguration")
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
