package id.kabar.notification.content.compose;

import id.kabar.notification.provider.Email;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.web.util.HtmlUtils;

/** Marks a rendered email as the shop's copy, and names its customer, whatever the template. */
final class ShopCopy {

  private static final Pattern ADDRESS = Pattern.compile("\\{\\{ *customerEmail *}}");
  private static final Pattern BODY = Pattern.compile("(?i)<body\\b[^>]*>");

  private ShopCopy() {}

  static Email of(Email original, String recipient, Map<String, String> labels) {
    String label = labels.getOrDefault("copyOf", "");
    Matcher address = ADDRESS.matcher(label); // the labels of version 0.3.0 lack it
    String note =
        address.find()
            ? address.replaceAll(Matcher.quoteReplacement(original.to()))
            : label + " " + original.to();
    String paragraph =
        "<p dir=\"auto\" style=\"margin:0;padding:8px 16px;font-family:sans-serif;font-size:13px\">"
            + HtmlUtils.htmlEscape(note, "UTF-8")
            + "</p>";
    Matcher body = BODY.matcher(original.html());
    return new Email(
        original.from(),
        recipient,
        "[" + labels.get("copy") + "] " + original.subject(),
        note + "\n\n" + original.text(),
        new StringBuilder(original.html())
            .insert(body.find() ? body.end() : 0, paragraph)
            .toString(),
        original.replyTo(),
        EmailRenderer.HEADERS, // with those of a message, staff could unsubscribe the customer
        original.attachments());
  }
}
