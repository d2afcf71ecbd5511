package id.kabar.notification.content.brands;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One state of the template folder.
 *
 * @param shop the default brand, which the settings define
 * @param named the usable brands in {@code brands/}
 * @param errors by brand, why its latest settings are not in use
 */
public record Brands(Brand shop, Map<String, Brand> named, Map<String, String> errors) {

  /** Null names the default brand. An unknown name never yields it. */
  public Optional<Brand> find(@Nullable String name) {
    return Optional.ofNullable(name == null ? shop : named.get(name));
  }

  public Stream<Brand> all() {
    return Stream.concat(Stream.of(shop), named.values().stream());
  }

  /** The kinds of which any brand has templates, valid or not. */
  Set<String> kinds() {
    return new TreeSet<>(all().flatMap(brand -> brand.kinds().stream()).toList());
  }

  /** Including those that are invalid. */
  public List<String> names() {
    return Stream.concat(named.keySet().stream(), errors.keySet().stream())
        .distinct()
        .sorted()
        .toList();
  }
}
