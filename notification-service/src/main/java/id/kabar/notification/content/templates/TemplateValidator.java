package id.kabar.notification.content.templates;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks every branch of a template and its partials, including those that an example skips. */
final class TemplateValidator {

  private final Function<String, Optional<TemplateFile>> partials;
  private final Set<String> warnings;
  private final Deque<TemplateFile> including = new ArrayDeque<>();

  /**
   * A section that is not closed yet.
   *
   * @param blocks the blocks that may be replaced, if the section extends a layout
   */
  private record Section(Tag tag, Scope scope, Set<String> blocks) {}

  TemplateValidator(Function<String, Optional<TemplateFile>> partials, Set<String> warnings) {
    this.warnings = warnings;
    this.partials = partials;
  }

  /**
   * Validates a file and returns the names of its blocks.
   *
   * @throws InvalidTemplate for the first error
   */
  Set<String> validate(TemplateFile file, Scope outer) {
    // Every kind and language includes the built-in partials.
    Collection<String> foreign =
        file.location().startsWith("classpath:") ? List.of() : ForeignSyntax.in(file);
    warnings.addAll(foreign);
    try {
      return validateTags(file, outer);
    } catch (InvalidTemplate e) {
      throw foreign.isEmpty() || e instanceof InvalidTemplate.Undecodable
          ? e
          : new InvalidTemplate(String.join(". ", foreign) + ". " + e.getMessage());
    }
  }

  private Set<String> validateTags(TemplateFile file, Scope outer) {
    including.push(file);
    Set<String> blocks = new TreeSet<>();
    Deque<Section> sections = new ArrayDeque<>();
    for (Tag tag : Tag.scan(file)) {
      Section section = sections.peek();
      Scope scope = section == null ? outer : section.scope();
      switch (tag.type()) {
        case '!', '=' -> {}
        case '#' -> sections.push(new Section(tag, scope.enter(resolve(tag, scope)), Set.of()));
        case '^' -> {
          resolve(tag, scope);
          sections.push(new Section(tag, scope, Set.of()));
        }
        case '>' -> include(tag, scope);
        case '<' -> {
          Set<String> inherited = include(tag, scope);
          blocks.addAll(inherited);
          sections.push(new Section(tag, scope, inherited));
        }
        case '$' -> {
          requireBlock(tag, section);
          blocks.add(tag.name());
          sections.push(new Section(tag, scope, Set.of()));
        }
        case '/' -> close(tag, sections.poll());
        default -> resolve(tag, scope);
      }
    }
    if (!sections.isEmpty()) {
      Tag unclosed = sections.pop().tag();
      throw invalid(unclosed, "unclosed section; add {{/" + unclosed.name() + "}}");
    }
    including.pop();
    return blocks;
  }

  private Object resolve(Tag tag, Scope scope) {
    Object value = scope.resolve(tag.name());
    if (value == null) {
      throw invalid(tag, "unknown variable " + tag.name() + "; " + scope.hintFor(tag.name()));
    }
    return value;
  }

  private Set<String> include(Tag tag, Scope scope) {
    TemplateFile partial =
        partials
            .apply(tag.name())
            .orElseThrow(
                () -> invalid(tag, "unknown partial " + tag.name() + "; add it to partials/"));
    if (including.contains(partial)) {
      throw invalid(tag, "the partial " + tag.name() + " includes itself");
    }
    return validate(partial, scope.withAnyData());
  }

  private void requireBlock(Tag tag, @Nullable Section parent) {
    if (parent != null && parent.tag().type() == '<' && !parent.blocks().contains(tag.name())) {
      throw invalid(
          tag,
          "unknown block " + tag.name() + "; " + parent.tag().name() + " has " + parent.blocks());
    }
  }

  private void close(Tag tag, @Nullable Section section) {
    if (section == null) {
      throw invalid(tag, "{{/" + tag.name() + "}} has no opening tag");
    }
    if (!section.tag().name().equals(tag.name())) {
      throw invalid(
          tag, "expected {{/" + section.tag().name() + "}} but found {{/" + tag.name() + "}}");
    }
  }

  private InvalidTemplate invalid(Tag tag, String problem) {
    TemplateFile file = including.element();
    return file.invalidAt(file.text(), tag.start(), problem);
  }
}
