package id.kabar.notification.content.kinds;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.settings.Mailbox;
import id.kabar.support.addresses.StoredAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * The settings {@code email.kinds.KIND.copy-to}. Names are compared without separators, because
 * Spring reads {@code EMAIL_KINDS_LOW_STOCK_COPY_TO} as a setting of the kind {@code low}.
 */
@Component
public class CopyRecipients {

  private static final Pattern SETTING = Pattern.compile("(?i)(.+)\\.copy[._-]?to([.\\[]\\d+]?)?");

  /** Ends at the first separator after an address, because a name may have commas. */
  private static final Pattern ENTRY =
      Pattern.compile("(?=[^,;\\s])(\"[^\"]*\"|[^@])*(\\([^()]*\\)|[^,;])*");

  /**
   * One address of a kind.
   *
   * @param mark distinguishes its copies from the others; null for the first address
   */
  record Recipient(String address, @Nullable UUID mark) {

    /** The id of its copy of an email. */
    UUID copyId(UUID original) {
      return UUID.nameUUIDFromBytes(
          ("copy:" + original + (mark == null ? "" : ":" + mark)).getBytes(UTF_8));
    }
  }

  /** An indexed setting is a list in YAML. */
  private record Setting(String kind, boolean indexed, Map<String, Recipient> byMailbox) {

    void add(String address) {
      String mailbox = StoredAddress.fold(address);
      UUID mark = byMailbox.isEmpty() ? null : UUID.nameUUIDFromBytes(mailbox.getBytes(UTF_8));
      byMailbox.putIfAbsent(mailbox, new Recipient(address, mark));
    }
  }

  private final Map<String, Setting> recipients = new LinkedHashMap<>();

  CopyRecipients(Environment environment) {
    Binder.get(environment)
        .bind("email.kinds", Bindable.mapOf(String.class, String.class))
        .ifBound(settings -> settings.forEach(this::add));
  }

  private void add(String name, String value) {
    Matcher parts = SETTING.matcher(name);
    if (parts.matches() && !value.isBlank()) {
      String kind = parts.group(1).replace('.', '-');
      boolean indexed = parts.group(2) != null;
      Setting setting =
          recipients.computeIfAbsent(
              fold(kind), _ -> new Setting(kind, indexed, new LinkedHashMap<>()));
      if (setting.byMailbox().isEmpty() || (indexed && setting.indexed())) {
        ENTRY.matcher(value).results().forEach(entry -> setting.add(address(kind, entry.group())));
      }
    }
  }

  private static String address(String kind, String entry) {
    try {
      return Mailbox.parse(entry).address();
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigurationPropertyValueException(
          "email.kinds." + kind + ".copy-to",
          entry,
          "Use addresses such as books@shop.example, separated by commas.");
    }
  }

  List<Recipient> of(String kind) {
    Setting setting = recipients.isEmpty() ? null : recipients.get(fold(kind));
    return setting == null ? List.of() : List.copyOf(setting.byMailbox().values());
  }

  /**
   * Returns the configured names that match none of these kinds, nor the default kind of a message.
   */
  public List<String> unknown(Collection<String> kinds) {
    return recipients.values().stream()
        .map(Setting::kind)
        .filter(name -> !fold(name).equals("message"))
        .filter(name -> kinds.stream().noneMatch(kind -> fold(kind).equals(fold(name))))
        .toList();
  }

  /** Returns the name of a kind without case and separators. */
  public static String fold(String kind) {
    return kind.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
  }
}
