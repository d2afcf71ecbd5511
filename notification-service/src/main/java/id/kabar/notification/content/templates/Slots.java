package id.kabar.notification.content.templates;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Replaces each variable that may be part of a link, or be missing, by a {@link Slot}. */
final class Slots {

  private static final Pattern IN_ATTRIBUTE =
      Pattern.compile(
          "(?i)\\s(?:href|src|action|background)\\s*=\\s*(\"[^\"]*|'[^']*|[^\\s\"'>]*)\\z");
  private static final Pattern JOINT = Pattern.compile("/|\\?(?=[\\w.\\[\\]-]+=)");

  /** By the name of their section. Partials are compiled when they are first rendered. */
  private final Map<String, Slot> byName = new ConcurrentHashMap<>();

  @Nullable Slot named(String name) {
    return byName.get(name);
  }

  /** Returns the source of a valid template with these variables wrapped in their slots. */
  synchronized String insertInto(TemplateFile file, Slot.Output output) {
    String text = file.text();
    List<Tag> tags = Tag.scan(file);
    var source = new StringBuilder();
    var certain = new StringBuilder(); // what precedes a tag if no closed section is rendered
    String word = ""; // the last word before it if all are
    Deque<Tag> sections = new ArrayDeque<>();
    Deque<Integer> sectionStarts = new ArrayDeque<>();
    int position = 0;
    int copied = 0;
    for (int i = 0; i < tags.size(); i++) {
      Tag tag = tags.get(i);
      certain.append(text, position, tag.start());
      word = Slot.lastWord(word + text.substring(position, tag.start()));
      position = tag.end();
      switch (tag.type()) {
        case Tag.VARIABLE, '&' -> {
          Matcher attribute = IN_ATTRIBUTE.matcher(certain);
          Matcher joint = JOINT.matcher(text).region(position, text.length());
          var place =
              new Slot.Place(
                  output == Slot.Output.HTML && attribute.find() ? attribute.group(1) : null,
                  word,
                  textAfter(text, tags, i),
                  joint.lookingAt() ? joint.group() : "");
          var slot = new Slot(fieldOf(tag, sections), tag.type() == '&', output, place);
          if (slot.isNeeded() && !isFormatted(sections)) {
            String name = "-slot" + byName.size();
            byName.put(name, slot);
            source.append(text, copied, tag.start()).append(tag.wrappedIn(name));
            copied = position + place.joint().length();
          }
          certain.append(Slot.VALUE);
          word += Slot.VALUE;
        }
        case '>' -> word += Slot.VALUE;
        case '#', '^', '<', '$' -> {
          sections.push(tag);
          sectionStarts.push(certain.length());
        }
        case '/' -> {
          sections.pop();
          certain.setLength(sectionStarts.pop());
        }
        default -> {}
      }
    }
    return source.append(text, copied, text.length()).toString();
  }

  private static boolean isFormatted(Deque<Tag> sections) {
    return !sections.isEmpty() && sections.element().name().equals(FormatTags.VARIABLE);
  }

  /** Looks past the tags of sections. */
  private static String textAfter(String text, List<Tag> tags, int index) {
    int start = tags.get(index).end();
    for (Tag next : tags.subList(index + 1, tags.size())) {
      if (next.start() > start || "#^/!".indexOf(next.type()) < 0) {
        return text.substring(start, next.start());
      }
      start = next.end();
    }
    return text.substring(start);
  }

  /** <code>{{.}}</code> has the name of its section. */
  private static Slot.Field fieldOf(Tag variable, Deque<Tag> sections) {
    List<String> around =
        sections.stream()
            .filter(it -> it.type() == '#' && !it.name().startsWith("-"))
            .map(Tag::name)
            .toList();
    boolean unnamed = Set.of(".", "this").contains(variable.name()) && !around.isEmpty();
    String name = unnamed ? around.getFirst() : variable.name();
    return new Slot.Field(name, isData(name) || around.stream().anyMatch(Slots::isData));
  }

  private static boolean isData(String name) {
    return name.equals("data") || name.startsWith("data.");
  }
}
