package id.kabar.support.schema;

import static java.util.Comparator.comparing;

import id.kabar.testservers.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.flywaydb.core.api.MigrationVersion;
import org.springframework.dao.DataAccessException;

/** The latest statement that creates each object, as a migration wrote it. */
final class Migrations {

  private static final Pattern RENAME = Pattern.compile("(?i)alter view (\\w+) rename to (\\w+);");
  private static final String CREATE = "(?i)^create(\\s+or\\s+replace)?";

  /** One column in pg_dump's expansion of {@code select *}. */
  private static final String EXPANDED_COLUMN = ",\\n\\s+\\w+\\.\\w+(?=,?\\n)";

  private final Map<ObjectName, Statement> latest = new HashMap<>();

  static Migrations in(Path folder) throws IOException {
    List<String> scripts = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.sorted(comparing(Migrations::version)).toList()) {
        scripts.add(Files.readString(file));
      }
    }
    return new Migrations(scripts);
  }

  private static MigrationVersion version(Path file) {
    return MigrationVersion.fromVersion(file.getFileName().toString().replaceAll("^V|__.*", ""));
  }

  Migrations(List<String> scripts) {
    scripts.stream().flatMap(script -> Statement.split(script).stream()).forEach(this::apply);
  }

  private void apply(Statement statement) {
    ObjectName.createdBy(statement.text()).ifPresent(name -> latest.put(name, statement));
    Matcher rename = RENAME.matcher(statement.text());
    if (rename.matches()) {
      Statement view = latest.remove(new ObjectName("view", rename.group(1), 0));
      apply(
          new Statement(view.above(), view.text().replaceFirst(rename.group(1), rename.group(2))));
    }
  }

  /** The comment above the object's statement, or an empty text. */
  String commentOf(ObjectName name) {
    return latest.containsKey(name) ? latest.get(name).comment() : "";
  }

  /**
   * Runs the text of each function and view again, and returns those that leave the dump unchanged.
   * Another text no longer describes its object, as after an {@code alter function}.
   */
  Map<ObjectName, String> textsThatReproduce(Dump dump, Database database) {
    Map<ObjectName, String> texts = new HashMap<>();
    for (ObjectName name : dump.names()) {
      if (name.isFunctionOrView() && latest.containsKey(name) && runsAgain(name, database)) {
        texts.put(name, latest.get(name).text().replaceFirst(CREATE, "create"));
      }
    }
    Dump again = Dump.of(database);
    texts.keySet().removeIf(name -> !comparable(name, dump).equals(comparable(name, again)));
    return texts;
  }

  private boolean runsAgain(ObjectName name, Database database) {
    try {
      database.execute(latest.get(name).text().replaceFirst(CREATE, "create or replace"));
      return true;
    } catch (DataAccessException e) {
      System.out.println("Showing pg_dump's text of the " + name + ": " + e.getMostSpecificCause());
      return false;
    }
  }

  /** A view's {@code select *} now also expands to the columns that were added since. */
  private String comparable(ObjectName name, Dump dump) {
    boolean expands = name.kind().equals("view") && latest.get(name).text().contains("select *");
    String definition = dump.definitionOf(name);
    return expands ? definition.replaceAll(EXPANDED_COLUMN, "") : definition;
  }
}
