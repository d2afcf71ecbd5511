package id.kabar.notification.provider.sendgrid;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.options.JsonHeader;
import id.kabar.support.mime.MimeTree;
import id.kabar.support.mime.RawMessage;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Decides whether an email also goes to people who have unsubscribed at SendGrid. */
public final class SendGridUnsubscribes {

  private static final String GROUP_URL =
      "asm_(group_unsubscribe|global_unsubscribe|preferences)_(raw_)?url";

  /** Brackets before a URL or a reference are the label of a link, as in Markdown. */
  private static final Predicate<String> HAS_PLACEHOLDER =
      Pattern.compile(
              "(?i)"
                  + GROUP_URL
                  + "|(\\[|\\{\\{\\{)unsubscribe(_preferences)?(](?![(\\[:]| ?(<?http|<a ))|}}})")
          .asPredicate();

  private static final Pattern ESCAPED = Pattern.compile("&lt;(%" + GROUP_URL + "%)&gt;");

  private SendGridUnsubscribes() {}

  /**
   * A customer who left the shop's newsletter still gets the emails about an order. That holds
   * neither for bulk, nor for a message that manages its unsubscribes itself.
   */
  public static boolean mayBypass(Outgoing email) {
    return !email.bulk()
        && switch (email) {
          case RawEmail raw -> !hasOwnRule(raw.message()) && !hasPlaceholder(raw.message());
          case Email built ->
              built.instructions() == null
                  || (!hasOwnRule(built.instructions())
                      && Stream.of(built.text(), built.html()).noneMatch(HAS_PLACEHOLDER));
        };
  }

  /** Removes options that are no JSON. If they concern unsubscribes, there is still no bypass. */
  public static RawMessage withoutMalformed(JsonHeader options) {
    RawMessage message = options.message();
    return message.text(options.name()).matches(".*(asm_group_id|bypass_|subscriptiontrack).*")
        ? message.with(
            options.name(),
            "{\"filters\":{\"bypass_list_management\":{\"settings\":{\"enable\":0}}}}")
        : message.without(options.name());
  }

  /** In HTML that was derived from a text, SendGrid would not find the escaped placeholders. */
  static String withPlaceholders(String html) {
    return ESCAPED.matcher(html).replaceAll("<$1>");
  }

  private static boolean hasOwnRule(RawMessage message) {
    ObjectNode options = new JsonHeader(message, SendGridOptions.HEADER).readOrEmpty();
    return !options.path("asm_group_id").asString("").matches("0?") // as an unset setting yields
        || options.path("filters").propertyNames().stream().anyMatch(it -> it.startsWith("bypass_"))
        || SendGridOptions.isOn(options.at("/filters/subscriptiontrack/settings/enable"));
  }

  private static boolean hasPlaceholder(RawMessage message) {
    try {
      for (MimeTree part : MimeTree.parse(message.toBytes()).all().toList()) {
        if (part.type().startsWith("text/")
            && !part.isFile()
            && HAS_PLACEHOLDER.test(part.contentAsLatin1())) {
          return true;
        }
      }
      return false;
    } catch (MessagingException | IOException unreadable) {
      return HAS_PLACEHOLDER.test(new String(message.toBytes(), ISO_8859_1));
    }
  }
}
