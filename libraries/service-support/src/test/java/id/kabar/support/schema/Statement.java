package id.kabar.support.schema;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * One statement of an SQL script.
 *
 * @param above the comments and blank lines since the previous statement
 * @param text the statement with its semicolon; empty after the script's last statement
 */
record Statement(String above, String text) {

  /** A comment, a quoted text, a word or a single character. */
  private static final Pattern TOKEN =
      Pattern.compile(
          """
          --[^\\n]*+ | /\\*.*?\\*/
          | [eE]'(?:[^'\\\\]++|\\\\.|'')*+' | '[^']*+' | "[^"]*+" | (\\$(?:[a-zA-Z_]\\w*+)?\\$).*?\\1
          | \\w++ | \\S
          """,
          Pattern.COMMENTS | Pattern.DOTALL);

  /** The tokens outside comments. A quoted text, such as a function's body, is one token. */
  static List<MatchResult> tokens(String sql) {
    return TOKEN
        .matcher(sql)
        .results()
        .filter(token -> !token.group().startsWith("--") && !token.group().startsWith("/*"))
        .toList();
  }

  static List<Statement> split(String script) {
    List<Statement> statements = new ArrayList<>();
    int previousEnd = 0;
    int start = -1;
    int openBlocks = 0; // "begin atomic", whose body has semicolons, and each "case" in it
    for (MatchResult token : tokens(script)) {
      String word = token.group();
      if (start < 0) {
        start = token.start();
      }
      if (word.equalsIgnoreCase("atomic") || (openBlocks > 0 && word.equalsIgnoreCase("case"))) {
        openBlocks++;
      } else if (openBlocks > 0 && word.equalsIgnoreCase("end")) {
        openBlocks--;
      } else if (openBlocks == 0 && word.equals(";")) {
        statements.add(
            new Statement(
                script.substring(previousEnd, start), script.substring(start, token.end())));
        previousEnd = token.end();
        start = -1;
      }
    }
    int rest = start < 0 ? script.length() : start;
    statements.add(new Statement(script.substring(previousEnd, rest), script.substring(rest)));
    return statements;
  }

  /** The comment lines directly above the statement, or an empty text. */
  String comment() {
    List<String> lines = above.lines().toList();
    int first = lines.size();
    while (!text.isEmpty() && first > 0 && lines.get(first - 1).startsWith("--")) {
      first--;
    }
    return lines.stream().skip(first).map(line -> line + "\n").collect(joining());
  }

  /** The paragraphs of comments that a blank line separates from the statement. */
  List<String> detachedComments() {
    return Pattern.compile("\n\\s*\n")
        .splitAsStream(above.substring(0, above.length() - comment().length()))
        .filter(paragraph -> !paragraph.isBlank())
        .map(paragraph -> paragraph.strip() + "\n")
        .toList();
  }
}
