package id.kabar.notification.content.templates;

import static java.util.stream.Collectors.joining;

import com.samskivert.mustache.BasicCollector;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import id.kabar.notification.provider.RenderWarnings;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** How templates see values: maps, lists and text, with no access to Java methods. */
final class Values extends BasicCollector implements Mustache.Formatter {

  private final Slots slots;

  Values(Slots slots) {
    this.slots = slots;
  }

  @Override
  public @Nullable Iterator<?> toIterator(Object value) {
    Rendering.count(value instanceof Collection<?> list ? 1 + list.size() : 1);
    if (value instanceof Doubtful(boolean condition, String warning)) {
      RenderWarnings.add(warning);
      return (condition ? List.of(true) : List.of()).iterator();
    }
    boolean empty =
        value.equals("")
            || value instanceof Falsy
            || (value instanceof Map<?, ?> map && map.isEmpty());
    return empty ? Collections.emptyIterator() : super.toIterator(value);
  }

  /** Slots and formats are resolved first, so that a key in an order's data cannot replace one. */
  @Override
  public Mustache.@Nullable VariableFetcher createFetcher(Object context, String name) {
    if (name.equals(FormatTags.VARIABLE)) {
      return (each, _) ->
          FormatTags.child(each, name) instanceof Mustache.Lambda formats
              ? formats
              : Template.NO_FETCHER_FOUND;
    }
    Slot slot = slots.named(name);
    return slot == null ? super.createFetcher(context, name) : (_, _) -> slot;
  }

  @Override
  public <K, V> Map<K, V> createFetcherCache() {
    return new ConcurrentHashMap<>();
  }

  @Override
  public String format(Object value) {
    return switch (value) {
      case Map<?, ?> map -> format(map.values());
      case Collection<?> list ->
          list.stream()
              .filter(each -> !Falsy.ABSENT.equals(each))
              .map(this::format)
              .collect(joining(", "));
      default -> value.toString();
    };
  }
}
