package id.kabar.support.addresses;

import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares text regardless of case and Unicode composition. PostgreSQL folds case by the database's
 * locale and differently from Java, so it is given patterns that list every variant of each letter.
 */
final class CaseFolding {

  /** The lower case of a dotted capital I is two code points. */
  private static final Pattern LETTER = Pattern.compile("i\u0307|.", Pattern.DOTALL);

  private static final Pattern PUNCTUATION = Pattern.compile("\\p{Punct}");

  /** The cased letters, by their folded form. Unicode has none beyond its first two planes. */
  private static final Map<String, List<String>> VARIANTS =
      IntStream.range(0, 0x20000)
          .filter(c -> Character.toLowerCase(c) != c || Character.toUpperCase(c) != c)
          .mapToObj(Character::toString)
          .collect(Collectors.groupingBy(CaseFolding::fold));

  private CaseFolding() {}

  /** Lower case in NFC, with one form of the Greek sigma. */
  static String fold(String text) {
    return Normalizer.normalize(text.toLowerCase(Locale.ROOT), Form.NFC)
        .replace('\u03c2', '\u03c3');
  }

  /**
   * A case-sensitive regular expression, for Java and PostgreSQL, that matches the variants of the
   * text.
   */
  static String pattern(String text) {
    return LETTER
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .map(CaseFolding::composedOrNot)
        .collect(Collectors.joining());
  }

  private static String composedOrNot(String letter) {
    Set<String> forms = casesOf(letter);
    int[] parts = Normalizer.normalize(letter, Form.NFD).codePoints().toArray();
    if (parts.length > 1) {
      forms.add(
          IntStream.of(parts)
              .mapToObj(part -> anyOf(casesOf(Character.toString(part))))
              .collect(Collectors.joining()));
    }
    return anyOf(forms);
  }

  private static Set<String> casesOf(String letter) {
    Set<String> cases = new LinkedHashSet<>();
    cases.add(PUNCTUATION.matcher(letter).replaceAll("\\\\$0"));
    cases.addAll(VARIANTS.getOrDefault(fold(letter), List.of()));
    return cases;
  }

  private static String anyOf(Set<String> alternatives) {
    return "(?:" + String.join("|", alternatives) + ")";
  }
}
