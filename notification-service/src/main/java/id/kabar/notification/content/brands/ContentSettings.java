package id.kabar.notification.content.brands;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The shop's identity in emails, and the settings of each kind of email.
 *
 * @param shop The shop as the built-in templates show it.
 * @param replyTo Address for the Reply-To header, with an optional display name. Defaults to the
 *     support address.
 * @param kinds Settings per kind of email: confirmation, receipt, refund, shipment, tracking,
 *     cancellation, or a kind of your own.
 */
@ConfigurationProperties("email")
record ContentSettings(
    @DefaultValue Shop shop, @Nullable String replyTo, @DefaultValue Map<String, Kind> kinds) {

  static final String COLOR = "#0f766e";

  /**
   * The shop as the built-in templates show it.
   *
   * @param name Name of the shop. Defaults to the display name in {@code email.from}.
   * @param logoUrl Public URL of a PNG or JPEG logo, shown 40 pixels high in place of the name.
   * @param color Brand color in hexadecimal notation; the leading # is optional.
   * @param supportEmail Address at which customers can contact the shop, shown in the footer. It
   *     does not apply to a MIME message.
   * @param legalFooter Text at the end of every email from a template, such as the company and its
   *     registration number.
   */
  record Shop(
      @Nullable String name,
      @Nullable String logoUrl,
      @DefaultValue(COLOR) String color,
      @Nullable String supportEmail,
      @Nullable String legalFooter) {}

  /**
   * Settings of one kind of email, which {@code CopyRecipients} reads.
   *
   * @param copyTo Addresses, separated by commas, that each receive a separate copy of every email
   *     of this kind.
   */
  record Kind(@Nullable String copyTo) {}
}
