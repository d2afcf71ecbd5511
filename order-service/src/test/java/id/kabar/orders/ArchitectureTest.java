package id.kabar.orders;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Test;

@AnalyzeClasses(packages = "id.kabar.orders", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

  // The start of a statement, in a text block or in quotes.
  private static final Pattern SQL =
      Pattern.compile("(.*\")?(select|insert into|update \\w+|delete from|notify \\w+) ?.*");

  /** In the order of the table in docs/architecture.md. */
  private static final List<String> FEATURES =
      List.of(
          "privacy",
          "shopoutbox",
          "operations",
          "email",
          "order",
          "intake",
          "event",
          "attachment",
          "security",
          "outbox",
          "values",
          "api");

  private static final String REPORT = "id.kabar.orders.shopoutbox.report";
  private static final String EVENT = "id.kabar.orders.event.Event";
  private static final String MESSAGE = "id.kabar.orders.email.NewMessage";

  private static final String[] USE_CASES = {
    "..orders.order.payment", "..orders.order.history", "..orders.order.correction"
  };

  @ArchTest
  static final ArchRule packagesFormNoCycle =
      slices().matching("id.kabar.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule featuresFormNoCycle =
      slices().matching("id.kabar.orders.(*)..").should().beFreeOfCycles();

  @ArchTest static final ArchRule featuresDependOnlyOnLaterOnes = inOrder(FEATURES);

  /**
   * A sealed type has to name its subtypes, and two also list them outside {@code permits}.
   * ArchUnit sees neither that clause nor the use of a constant, which the compiler inlines.
   */
  @ArchTest
  static final ArchRule filesFormNoCycle =
      slices()
          .assignedFrom(new SourceFiles())
          .should()
          .beFreeOfCycles()
          .ignoreDependency(name(EVENT), assignableTo(EVENT))
          .ignoreDependency(name(MESSAGE), assignableTo(MESSAGE));

  /** Both entrances call the same requests, which call the use cases, which call the entity. */
  @ArchTest
  static final ArchRule ordersHaveLayers =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .layer("entrances")
          .definedBy("..orders.order.web", "..orders.shopoutbox..")
          .layer("requests")
          .definedBy("..orders.order.request")
          .layer("use cases")
          .definedBy(USE_CASES)
          .layer("entity")
          .definedBy("..orders.order")
          .whereLayer("entrances")
          .mayNotBeAccessedByAnyLayer()
          .whereLayer("requests")
          .mayOnlyBeAccessedByLayers("entrances")
          .whereLayer("entity")
          .mayNotAccessAnyLayer();

  @ArchTest
  static final ArchRule entityDoesNotDependOnRecovery =
      noClasses()
          .that()
          .resideInAPackage("id.kabar.orders.order")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("id.kabar.orders.intake.recovery");

  @ArchTest
  static final ArchRule outboxKnowsNoOrders =
      noClasses()
          .that()
          .resideInAPackage("id.kabar.orders.outbox")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("id.kabar.orders.order..", "id.kabar.orders.api..");

  @ArchTest
  static final ArchRule idempotencyKnowsNoOrders =
      noClasses()
          .that()
          .resideInAPackage("id.kabar.orders.api.idempotency")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("id.kabar.orders.order..", "id.kabar.orders.outbox");

  @ArchTest
  static final ArchRule ordersDoNotDependOnTheirApi =
      noClasses()
          .that()
          .resideInAPackage("id.kabar.orders.order")
          .or()
          .resideInAnyPackage(USE_CASES)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "id.kabar.orders.order.request",
              "id.kabar.orders.order.web",
              "id.kabar.orders.api..",
              "org.springframework.http..",
              "io.swagger..");

  @ArchTest
  static final ArchRule sharedUseCasesDependOnNeitherEntrance =
      noClasses()
          .that()
          .resideInAnyPackage("id.kabar.orders.order.request", REPORT)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                      "id.kabar.orders.order.web",
                      "id.kabar.orders.shopoutbox..",
                      "jakarta.servlet..",
                      "org.springframework.web.bind..")
                  .and(resideOutsideOfPackage(REPORT)));

  @ArchTest
  static final ArchRule nothingKnowsKafka =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.apache.kafka..", "org.springframework.kafka..");

  @ArchTest
  static final ArchRule publicIsOnlyWhatOtherPackagesUse =
      classes()
          .that()
          .arePublic()
          .and()
          .areTopLevelClasses()
          .and()
          .haveSimpleNameNotEndingWith("Sql") // the compiler inlines constants
          .and()
          .areNotAssignableTo(SocketFactory.class) // the JDBC driver creates it by its name
          .should(
              ArchCondition.from(
                  DescribedPredicate.describe(
                      "be used by another package", ArchitectureTest::isUsedByAnotherPackage)));

  /**
   * ArchUnit does not see the patterns of a switch, so a sealed interface and the cases of a sealed
   * class count as used.
   */
  private static boolean isUsedByAnotherPackage(JavaClass type) {
    return (type.isInterface() && type.reflect().isSealed())
        || type.getRawSuperclass().filter(parent -> parent.reflect().isSealed()).isPresent()
        || type.getDirectDependenciesToSelf().stream()
            .anyMatch(use -> !use.getOriginClass().getPackageName().equals(type.getPackageName()));
  }

  private static ArchRule inOrder(List<String> features) {
    var layers =
        layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .ensureAllClassesAreContainedInArchitectureIgnoring("id.kabar.orders");
    for (int i = 0; i < features.size(); i++) {
      String feature = features.get(i);
      String[] earlier = features.subList(0, i).toArray(String[]::new);
      var layer =
          layers.layer(feature).definedBy("id.kabar.orders." + feature + "..").whereLayer(feature);
      layers =
          i == 0 ? layer.mayNotBeAccessedByAnyLayer() : layer.mayOnlyBeAccessedByLayers(earlier);
    }
    return layers;
  }

  private static final class SourceFiles implements SliceAssignment {

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      return type.getPackageName().startsWith("id.kabar.orders")
          ? SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""))
          : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "source files";
    }
  }

  @Test
  void sqlHasOneHomePerFeature() throws IOException {
    try (Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
      assertThat(
              sources
                  .filter(file -> file.toString().endsWith(".java"))
                  .filter(file -> !file.toString().endsWith("Sql.java"))
                  .filter(ArchitectureTest::quotesSql))
          .isEmpty();
    }
  }

  private static boolean quotesSql(Path file) {
    try {
      return Files.readString(file)
          .lines()
          .map(String::strip)
          .anyMatch(line -> SQL.matcher(line).matches());
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
