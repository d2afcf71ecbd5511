package id.kabar.support.schema;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies an object that has its own comment in schema.sql, whether pg_dump or a migration wrote
 * its statement. Indexes, constraints and triggers are parts of their table instead.
 *
 * @param arguments the number of a function's arguments, which distinguishes overloads; otherwise 0
 */
record ObjectName(String kind, String name, int arguments) {

  private static final Pattern CREATE =
      Pattern.compile(
          """
          create \\s+ (?:or\\s+replace\\s+)? (?:unlogged\\s+|materialized\\s+)?
          (table|view|function|procedure|type|domain|extension|publication) \\s+
          (?:if\\s+not\\s+exists\\s+)? (?:public\\.)? "?(\\w+)"?
          """,
          Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);

  static Optional<ObjectName> createdBy(String statement) {
    Matcher create = CREATE.matcher(statement);
    if (!create.lookingAt()) {
      return Optional.empty();
    }
    String kind = create.group(1).toLowerCase(Locale.ROOT);
    boolean hasArguments = kind.equals("function") || kind.equals("procedure");
    return Optional.of(
        new ObjectName(
            kind,
            create.group(2),
            hasArguments ? countArguments(statement.substring(create.end())) : 0));
  }

  private static int countArguments(String fromParenthesis) {
    int depth = 0;
    int count = 0;
    for (MatchResult token : Statement.tokens(fromParenthesis)) {
      switch (token.group()) {
        case "(", "[" -> depth++;
        case ")", "]" -> depth--;
        case "," -> count += depth == 1 ? 1 : 0;
        default -> count = Math.max(count, 1);
      }
      if (depth == 0) {
        break;
      }
    }
    return count;
  }

  boolean isFunctionOrView() {
    return kind.equals("function") || kind.equals("view");
  }

  boolean differsOnlyInArguments(ObjectName other) {
    return kind.equals(other.kind) && name.equals(other.name);
  }

  @Override
  public String toString() {
    return kind + " " + name;
  }
}
