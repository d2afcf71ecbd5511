package id.kabar.orders.shopoutbox.table;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The mark that is committed before a row is first applied, so that a row without one cannot have
 * been mailed. It stays in the column {@code warnings} until the row is done.
 *
 * @param at epoch milliseconds
 * @param lost whether the row was done, and Kabar's database has lost it
 */
public record Taken(long at, boolean lost) {

  private static final Pattern STORED = Pattern.compile("(taken|lost):(\\d{1,14})");

  public static @Nullable Taken parse(@Nullable String stored) {
    Matcher mark = STORED.matcher(String.valueOf(stored));
    return mark.matches()
        ? new Taken(Long.parseLong(mark.group(2)), mark.group(1).equals("lost"))
        : null;
  }

  public String stored() {
    return (lost ? "lost:" : "taken:") + at;
  }
}
