package id.kabar.localstack;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "id.kabar.localstack", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule eachPartKnowsOnlyThoseBelowIt =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .layer("command")
          .definedBy("id.kabar.localstack.command..")
          .layer("history")
          .definedBy("id.kabar.localstack.history..")
          .layer("stack")
          .definedBy("id.kabar.localstack")
          .layer("servers")
          .definedBy("id.kabar.localstack.servers..")
          .whereLayer("command")
          .mayNotBeAccessedByAnyLayer()
          .whereLayer("history")
          .mayOnlyBeAccessedByLayers("command")
          .whereLayer("stack")
          .mayOnlyBeAccessedByLayers("command", "history");

  @ArchTest
  static final ArchRule packagesFormNoCycle =
      slices().matching("id.kabar.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule onlyTheCommandReadsArguments =
      noClasses()
          .that()
          .resideOutsideOfPackage("..command")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("picocli..");
}
