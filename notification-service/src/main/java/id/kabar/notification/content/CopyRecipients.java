package id.kabar.notification.content;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * The settings {@code email.kinds.KIND.copy-to}. Names are compared without separators, because
 * Spring reads {@code EMAIL_KINDS_LOW_STOCK_COPY_TO} as a setting of the kind {@code low}.
 */
@Component
class CopyRecipients {

  private static final Pattern SETTING = Pattern.compile("(?i)(.+)\\.copy[._-]?to");

  private record Recipient(String kind, String address) {}

  private final Map<String, Recipient> recipients = new LinkedHashMap<>();

  CopyRecipients(Environment environment) {
    Binder.get(environment)
        .bind("email.kinds", Bindable.mapOf(String.class, String.class))
        .ifBound(settings -> settings.forEach(this::add));
  }

  private void add(String name, String value) {
    Matcher setting = SETTING.matcher(name);
    if (setting.matches() && !value.isBlank()) {
      String kind = setting.group(1).replace('.', '-');
      String address = Branding.mailbox("email.kinds." + kind + ".copy-to", value).address();
      recipients.putIfAbsent(fold(kind), new Recipient(kind, address));
    }
  }

  Optional<String> of(String kind) {
    return recipients.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(recipients.get(fold(kind))).map(Recipient::address);
  }

  /** Returns the configured names that match none of these kinds. */
  List<String> unknown(Collection<String> kinds) {
    return recipients.values().stream()
        .map(Recipient::kind)
        .filter(name -> kinds.stream().noneMatch(kind -> fold(kind).equals(fold(name))))
        .toList();
  }

  /** Returns the name of a kind without case and separators. */
  static String fold(String kind) {
    return kind.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
  }
}
