package id.kabar.support.schema;

import static java.util.Comparator.comparing;

import id.kabar.serviceclient.Programs;
import id.kabar.testservers.Database;
import id.kabar.testservers.ExternalProgram;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The statements of pg_dump, grouped by the table, function or view to which they belong. */
final class Dump {

  private static final Pattern QUALIFIED_NAME = Pattern.compile("\\bpublic\\.\"?(\\w+)");
  private static final Pattern TRIGGER = Pattern.compile("^CREATE (?:CONSTRAINT )?TRIGGER (\\w+)");

  private final Map<ObjectName, List<String>> objects = new LinkedHashMap<>();

  static Dump of(Database database) {
    return new Dump(
        Programs.output(
            ExternalProgram.require("pg_dump").toString(),
            "--schema-only",
            "--no-owner",
            "--no-privileges",
            "--exclude-table=flyway_schema_history",
            "--exclude-table=outbox_archive_*",
            database
                .jdbcUrl()
                .replace(
                    "jdbc:postgresql://",
                    "postgresql://" + database.user() + ":" + database.password() + "@")));
  }

  /** A command of psql, and the column versions of 18.7, which an older pg_dump prints. */
  private static final Pattern OMITTED_LINE =
      Pattern.compile("(?m)^(\\\\.*|ALTER .* SET \\(pg_attver=\\d+\\);)$");

  /** Omits pg_dump's own comments and session settings, which vary with its version. */
  Dump(String output) {
    List<String> parts = new ArrayList<>();
    for (Statement statement : Statement.split(OMITTED_LINE.matcher(output).replaceAll(""))) {
      String text = statement.text();
      Optional<ObjectName> name = ObjectName.createdBy(text);
      if (name.isPresent()) {
        addObject(name.get(), text);
      } else if (!text.isEmpty() && !text.startsWith("SET ") && !text.startsWith("SELECT ")) {
        parts.add(text);
      }
    }
    parts.sort(comparing(Dump::isTrigger));
    parts.forEach(part -> objects.get(ownerOf(part, parts)).add(part));
  }

  Set<ObjectName> names() {
    return objects.keySet();
  }

  String definitionOf(ObjectName name) {
    return objects.get(name).getFirst();
  }

  /** A table's constraints, indexes and other settings, and then its triggers. */
  List<String> partsOf(ObjectName name) {
    return objects.get(name).stream().skip(1).toList();
  }

  List<String> triggersOn(ObjectName table) {
    return partsOf(table).stream()
        .flatMap(part -> TRIGGER.matcher(part).results())
        .map(trigger -> trigger.group(1))
        .toList();
  }

  /** The names of the tables whose triggers execute this function. */
  List<String> tablesThatTrigger(ObjectName function) {
    String call = "EXECUTE FUNCTION public." + function.name() + "(";
    return names().stream()
        .filter(_ -> function.kind().equals("function"))
        .filter(table -> partsOf(table).stream().anyMatch(part -> part.contains(call)))
        .map(ObjectName::name)
        .toList();
  }

  private void addObject(ObjectName name, String definition) {
    if (objects.put(name, new ArrayList<>(List.of(definition))) != null) {
      throw new IllegalStateException(
          "Two overloads of the " + name + " have the same number of arguments; rename one");
    }
  }

  private static boolean isTrigger(String part) {
    return TRIGGER.matcher(part).lookingAt();
  }

  /** A part that names no object, such as a sequence, follows the statements that name it. */
  private ObjectName ownerOf(String part, List<String> parts) {
    Matcher own = QUALIFIED_NAME.matcher(part);
    Stream<String> related =
        own.find()
            ? Stream.concat(parts.stream(), names().stream().map(this::definitionOf))
                .filter(Pattern.compile("\\b" + own.group(1) + "\\b").asPredicate())
            : Stream.empty();
    return Stream.concat(Stream.of(part), related)
        .flatMap(this::objectsNamedIn)
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "This statement belongs to no table, function or view; add its kind to"
                        + " ObjectName: "
                        + part));
  }

  private Stream<ObjectName> objectsNamedIn(String statement) {
    return QUALIFIED_NAME
        .matcher(statement)
        .results()
        .flatMap(found -> names().stream().filter(name -> name.name().equals(found.group(1))));
  }
}
