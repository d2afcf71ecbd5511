package id.kabar.notification;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import id.kabar.notification.provider.conversion.SenderForm;
import java.util.stream.Stream;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.RestController;

@AnalyzeClasses(
    packages = "id.kabar.notification",
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  /** In every package, among its own classes and the subtree of each subpackage. */
  @ArchTest
  static void packagesHaveNoCyclesAtAnyDepth(JavaClasses classes) {
    JavaPackage root = classes.getPackage("id.kabar.notification");
    Stream.concat(Stream.of(root), root.getSubpackagesInTree().stream())
        .filter(parent -> !parent.getSubpackages().isEmpty())
        .map(parent -> slices().assignedFrom(new PartsOf(parent.getName())))
        .forEach(parts -> parts.should().beFreeOfCycles().check(classes));
  }

  private record PartsOf(String parent) implements SliceAssignment {

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      String name = type.getPackageName() + ".";
      return name.startsWith(parent + ".")
          ? SliceIdentifier.of(parent, name.substring(parent.length() + 1).split("\\.", -1)[0])
          : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "the parts of " + parent;
    }
  }

  /** Without cycles, this also fixes the order of deadletter, status, redelivery and support. */
  @ArchTest
  static final ArchRule rulesKnowNeitherHttpNorWording =
      noClasses()
          .that()
          .resideInAnyPackage("..notification.status", "..notification.recovery.redelivery")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "..notification.operations.support..",
              "org.springframework.web..",
              "org.springframework.http..");

  @ArchTest
  static final ArchRule othersAreCalledFromTwoPackages =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "id.kabar.notification.provider..",
              "id.kabar.notification.operations.alerts",
              "id.kabar.notification.oauth",
              "id.kabar.notification.orderservice")
          .or()
          .resideInAPackage("id.kabar.notification.provider.conversion")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.springframework.web.client..", "java.net.http..");

  @ArchTest
  static final ArchRule queuesDoNotComposeEmails =
      noClasses()
          .that()
          .resideInAnyPackage("..notification.inbox", "..notification.deadletter")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("..notification.content..", "..provider.conversion")
                  .and(not(type(SenderForm.class))));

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
