package id.kabar.notification.content;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.content.templates.Links;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.Mailbox;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.stereotype.Component;

/** The shop's name, logo, color and contact addresses, validated at startup. */
@Component
class Branding {

  private static final Pattern COLOR = Pattern.compile("#?((?:\\p{XDigit}{3}){1,2})");

  /** Above this relative luminance (WCAG 2), black text has more contrast than white. */
  private static final double LIGHT = 0.179;

  private final Map<String, Object> variables;
  private final @Nullable String replyTo;

  Branding(ContentSettings settings, EmailSettings email) {
    ContentSettings.Shop shop = settings.shop();
    String logo = requireNonNullElse(shop.logoUrl(), "");
    if (!logo.isEmpty() && Links.httpUrl(logo).isEmpty()) {
      throw new InvalidConfigurationPropertyValueException(
          "email.shop.logo-url", logo, "Use a public URL such as https://shop.example/logo.png.");
    }
    String support =
        shop.supportEmail() == null
            ? ""
            : mailbox("email.shop.support-email", shop.supportEmail()).address();
    String sender = mailbox("email.from", email.from()).name();
    String color = color(shop.color());
    String replies = settings.replyTo() != null ? settings.replyTo() : shop.supportEmail();
    this.replyTo = replies == null ? null : mailbox("email.reply-to", replies).quoted();
    this.variables =
        Map.of(
            "name",
            requireNonNullElse(shop.name(), sender),
            "logoUrl",
            logo,
            "color",
            "#" + color,
            "contrastColor",
            luminance(color) > LIGHT ? "#000000" : "#ffffff",
            "supportEmail",
            support);
  }

  Map<String, Object> variables() {
    return variables;
  }

  @Nullable String replyTo() {
    return replyTo;
  }

  static Mailbox mailbox(String setting, String value) {
    try {
      return Mailbox.parse(value);
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigurationPropertyValueException(
          setting, value, "Use one address, such as help@shop.example.");
    }
  }

  private static String color(String value) {
    Matcher color = COLOR.matcher(value);
    if (!color.matches()) {
      throw new InvalidConfigurationPropertyValueException(
          "email.shop.color", value, "Use a hexadecimal color such as #0f766e.");
    }
    return color.group(1).length() == 3 ? color.group(1).replaceAll("\\w", "$0$0") : color.group(1);
  }

  private static double luminance(String color) {
    byte[] rgb = HexFormat.of().parseHex(color);
    return 0.2126 * linear(rgb[0]) + 0.7152 * linear(rgb[1]) + 0.0722 * linear(rgb[2]);
  }

  private static double linear(byte channel) {
    double value = Byte.toUnsignedInt(channel) / 255.0;
    return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
  }
}
