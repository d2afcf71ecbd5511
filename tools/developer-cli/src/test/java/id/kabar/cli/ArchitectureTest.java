package id.kabar.cli;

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
