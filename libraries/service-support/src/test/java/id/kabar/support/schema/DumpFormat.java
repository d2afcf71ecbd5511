package id.kabar.support.schema;

import static java.util.stream.Collectors.joining;

import java.util.Set;
import java.util.regex.MatchResult;

/** Shortens a statement of pg_dump by what goes without saying, and wraps its long lines. */
final class DumpFormat {

  static final int WIDTH = 120;

  private static final Set<String> STARTS_CLAUSE =
      Set.of(
          "AND",
          "CHECK",
          "DEFERRABLE",
          "EXECUTE",
          "FOR",
          "FOREIGN",
          "FROM",
          "GENERATED",
          "OR",
          "REFERENCES",
          "REFERENCING",
          "UNION",
          "USING",
          "WHEN",
          "WHERE",
          "WITH");

  private DumpFormat() {}

  static String readable(String statement) {
    if (statement.startsWith("CREATE FUNCTION") && statement.contains("\n    AS $")) {
      return statement; // pg_dump has not rewritten its body
    }
    return shortened(statement).lines().map(DumpFormat::wrapped).collect(joining("\n"));
  }

  private static String shortened(String statement) {
    return statement
        .replaceAll("\\bpublic\\.|\\bpg_catalog\\.|USING btree ", "")
        .replaceAll("(?<=')::text(?![\\w\\[])", "")
        // PostgreSQL 18.7 adds these parentheses in an index.
        .replaceAll("(?<=, )\\((\\(\\w+ AT TIME ZONE '\\w+'\\))\\)", "$1")
        .replace("timestamp with time zone", "timestamptz")
        .replace("ALTER TABLE ONLY ", "ALTER TABLE ")
        .replace("\n    ADD CONSTRAINT", " ADD CONSTRAINT")
        .replaceAll(
            "\\s+START WITH 1\\s+INCREMENT BY 1\\s+NO MINVALUE\\s+NO MAXVALUE\\s+CACHE 1\\b", "")
        .replaceAll(" \\(\\s+SEQUENCE NAME \\w+\\s+\\)", "");
  }

  /** Breaks before a clause or after a comma: the last of the least nested ones that fit. */
  private static String wrapped(String line) {
    String indent = " ".repeat(line.length() - line.stripLeading().length() + 4);
    StringBuilder result = new StringBuilder();
    String rest = line;
    while (rest.length() > WIDTH) {
      int at = breakIn(rest);
      if (at < 0) {
        break;
      }
      result.append(rest.substring(0, at).stripTrailing()).append('\n');
      rest = indent + rest.substring(at);
    }
    return result + rest;
  }

  private static int breakIn(String line) {
    int best = -1;
    int bestDepth = Integer.MAX_VALUE;
    int depth = 0;
    String previous = "";
    for (MatchResult token : Statement.tokens(line)) {
      boolean allowed =
          previous.equals(",") || (!previous.isEmpty() && STARTS_CLAUSE.contains(token.group()));
      if (allowed && token.start() <= WIDTH && depth <= bestDepth) {
        best = token.start();
        bestDepth = depth;
      }
      previous = token.group();
      depth += previous.equals("(") ? 1 : previous.equals(")") ? -1 : 0;
    }
    return best;
  }
}
