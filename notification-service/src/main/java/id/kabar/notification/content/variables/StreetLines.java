package id.kabar.notification.content.variables;

import static id.kabar.notification.content.variables.KnownFields.joined;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A street to which the house number and its addition are added, unless it has them in their usual
 * place. A number that is printed twice loses no parcel, but a missing one does.
 *
 * @param mayStart whether a number at the start of a street is a house number in its country
 * @param mayEnd likewise for a number at the end
 */
record StreetLines(List<String> lines, boolean mayStart, boolean mayEnd) {

  /**
   * Between a number and its addition, as in 5a, 5-A and 5/2, but not in 5th Avenue; or in No.5.
   */
  private static final Pattern JOINT =
      Pattern.compile(
          "(?<=\\d)(?:[/-]?(?=\\p{L}(?!\\p{L})|\\p{L}++$)|[/-](?=\\d))|(?<=\\p{L}\\.)(?=\\d)");

  /** Such a street is named by its number, as in Calle 5 and 12 de Octubre. */
  private static final Pattern NUMBERED =
      Pattern.compile(
          "(rua( projetada)?|travessa|quadra|alameda|calle|carrera|avenida|av\\.?|ruta|route|road|street|highway|stra(ß|ss)e|str\\.|gang) \\d++|\\d++ d[eio] .*");

  List<String> with(String number, String addition) {
    String whole = withAddition(number, addition);
    if (number.isEmpty() ? addition.isEmpty() : has(whole)) {
      return lines;
    }
    List<String> result = new ArrayList<>(lines.isEmpty() ? List.of("") : lines);
    int afterCareOf = lines.size() > 1 && comparable(lines.getFirst()).startsWith("c/o") ? 1 : 0;
    int index = Math.max(lines.indexOf(number), afterCareOf);
    String street = result.get(index);
    if (!number.isEmpty() && !has(number)) {
      result.set(index, mayEnd ? joined(" ", street, whole) : joined(" ", whole, street));
    } else if (mayStart && street.startsWith(number + " ")) {
      result.set(index, whole + street.substring(number.length()));
    } else {
      result.set(index, withAddition(street, addition));
    }
    return result;
  }

  private boolean has(String number) {
    String wanted = comparable(number);
    List<String> parts =
        Stream.of(String.join(",", lines).split(",", -1)).map(StreetLines::comparable).toList();
    String first = parts.getFirst();
    boolean inPlace =
        (mayStart && first.startsWith(wanted + " ")) || (mayEnd && first.endsWith(" " + wanted));
    return parts.contains(wanted) || (inPlace && !NUMBERED.matcher(first).matches());
  }

  private static String withAddition(String text, String addition) {
    String known = comparable(text);
    String end = " " + comparable(addition);
    int before = known.length() - end.length() - 1;
    return before >= 0 && known.endsWith(end) && Character.isDigit(known.charAt(before))
        ? text
        : joined(" ", text, addition);
  }

  private static String comparable(String text) {
    return JOINT.matcher(text.strip().toLowerCase(Locale.ROOT)).replaceAll(" ");
  }
}
