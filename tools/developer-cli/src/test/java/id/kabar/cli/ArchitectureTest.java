package id.kabar.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Covers all modules of the command; Maven enforces the direction between them. */
@AnalyzeClasses(packages = "id.kabar", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule localStackDoesNotDependOnItsUsers =
      noClasses()
          .that()
          .resideInAPackage("id.kabar.localstack..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("id.kabar.faulttesting..", "id.kabar.cli..");

  /** It runs while the images are built, outside a checkout or a release. */
  @ArchTest
  static final ArchRule trainingUsesOnlyTheServersAndTheClient =
      noClasses()
          .that()
          .resideInAPackage("id.kabar.aottraining..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("id.kabar..")
                  .and(
                      resideOutsideOfPackages(
                          "id.kabar.aottraining..",
                          "id.kabar.localstack.servers..",
                          "id.kabar.serviceclient..")));

  @ArchTest
  static final ArchRule commandDoesNotDependOnTheTraining =
      noClasses()
          .that()
          .resideOutsideOfPackage("id.kabar.aottraining..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("id.kabar.aottraining..");

  @ArchTest
  static final ArchRule historyDoesNotDependOnWhatProducesIt =
      noClasses()
          .that()
          .resideInAPackage("..history")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("..chaos", "..command");

  @ArchTest
  static final ArchRule packagesFormNoCycle =
      slices().matching("id.kabar.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule onlyTheCommandReadsArguments =
      noClasses()
          .that()
          .resideOutsideOfPackages("..command", "..cli", "..operatorcli..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("picocli..");
}
