package id.kabar.notification.content.templates;

import static id.kabar.notification.content.templates.Links.UNSPACED;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the URLs in running text, which may have the marks of {@link TextInLayout}. */
final class LinkFinder {

  private static final Pattern SCHEME = Pattern.compile("(?i)https?://");
  private static final Pattern END = Pattern.compile(TextInLayout.BREAK + "|" + Links.END);
  private static final Pattern HOST = Pattern.compile("[^/?#]*+[/?#]");

  /** A letter of a script without spaces. The prolonged sound mark belongs to no script. */
  private static final String UNSPACED_LETTER = "[ー" + UNSPACED + "]";

  /** Resembles the end of a link, but is inside its path: {@code /2027年.pdf}, {@code /l’été}. */
  private static final Pattern INSIDE_PATH =
      Pattern.compile(
          "(?<=\\p{Alnum})"
              + UNSPACED_LETTER
              + "[\\d"
              + UNSPACED_LETTER
              + "]*+(?=/|[?&]\\w+=|[-_]\\w|\\.[a-z]{3})"
              + "|(?<=[/=_-]\\p{L})’(?!s\\b)(?=\\p{L})|(?<=l)·(?=l)|(?<=[ー\\p{IsKatakana}])・(?=\\p{IsKatakana})");

  /** Up to the last character that cannot belong to the sentence. */
  private static final Pattern CERTAIN =
      Pattern.compile("(?s).*[\\w/=#&%" + TextInLayout.KEEP + "-]");

  /** What continues a URL after that: letters, and the punctuation that joins them. */
  private static final Pattern CONTINUATION =
      Pattern.compile(
          "[\\p{L}\\p{M}\\p{Nd}+$@’·・]++|[.'](?=\\p{Ll})|(?<=_)\\((?=\\p{L})|\\[(?=])"
              + "|(?<=\\P{ASCII})[.,:\\p{Pd}\\p{Cf}](?=\\p{L})");

  private static final Pattern HAS_UNSPACED = Pattern.compile(UNSPACED_LETTER);
  private static final Pattern SENTENCE_BEFORE =
      Pattern.compile("(?<=" + UNSPACED_LETTER + "\\h?)");
  private static final Pattern SENTENCE_AFTER = Pattern.compile("\\h?[、。，！？" + UNSPACED + "]");

  /** Japanese and Korean attach these to the word before them. */
  private static final Pattern PARTICLE = Pattern.compile("[をにへでのはがと]|から|より|まで|에서|으로|입니다");

  private static final String OPENING = "([{";
  private static final String CLOSING = ")]}";

  private final String text;
  private int start;
  private int end;

  LinkFinder(String text) {
    this.text = text;
  }

  /** Advances to the next URL, and returns whether there is one. */
  boolean find() {
    Matcher scheme = SCHEME.matcher(text);
    while (scheme.find(end)) {
      start = scheme.start();
      int limit = endOfWord(scheme.end());
      Matcher certain = in(CERTAIN, scheme.end(), limit);
      end = certain.lookingAt() ? certain.end() : scheme.end();
      if (end < limit) {
        extend(limit);
      }
      if (end > scheme.end()) {
        return true;
      }
    }
    return false;
  }

  int start() {
    return start;
  }

  int end() {
    return end;
  }

  private int endOfWord(int host) {
    int limit = nextEnd(host);
    if (in(HOST, host, limit).lookingAt()) {
      Matcher inside = in(INSIDE_PATH, limit, text.length());
      while (inside.region(limit, text.length()).lookingAt()) {
        limit = nextEnd(inside.end());
      }
    }
    return limit;
  }

  private int nextEnd(int from) {
    Matcher found = END.matcher(text);
    return found.find(from) ? found.start() : text.length();
  }

  /** Adds final letters, and the brackets that close those of the URL. */
  private void extend(int limit) {
    boolean inSentence =
        in(SENTENCE_BEFORE, start, limit).lookingAt()
            || in(SENTENCE_AFTER, limit, text.length()).lookingAt()
            || in(PARTICLE, end, limit).lookingAt();
    Matcher unspaced = in(HAS_UNSPACED, end, limit);
    int last = inSentence && unspaced.find() ? unspaced.start() : limit;
    Matcher more = in(CONTINUATION, end, last);
    int brackets = openBrackets(start, end);
    while (end < last) {
      int from = end;
      if (more.region(end, last).lookingAt()) {
        end = more.end();
      } else if (brackets > 0 && CLOSING.indexOf(text.charAt(end)) >= 0) {
        end++;
      } else {
        return;
      }
      brackets += openBrackets(from, end);
    }
  }

  private int openBrackets(int from, int to) {
    int open = 0;
    for (int i = from; i < to; i++) {
      open += OPENING.indexOf(text.charAt(i)) >= 0 ? 1 : 0;
      open -= CLOSING.indexOf(text.charAt(i)) >= 0 ? 1 : 0;
    }
    return open;
  }

  private Matcher in(Pattern pattern, int from, int to) {
    return pattern.matcher(text).useTransparentBounds(true).region(from, to);
  }
}
