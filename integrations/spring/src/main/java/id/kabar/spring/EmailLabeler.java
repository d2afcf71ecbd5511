package id.kabar.spring;

import jakarta.mail.internet.MimeMessage;
import org.jspecify.annotations.Nullable;

/** A bean of this type labels emails without a change to the code that sends them. */
@FunctionalInterface
public interface EmailLabeler {

  /**
   * Returns the labels of an email, or null for none. Its {@code X-Kabar-*} headers take
   * precedence.
   *
   * @throws Exception is logged as a warning, and the email is sent with the labels of its headers
   */
  @Nullable EmailLabels label(MimeMessage email) throws Exception;
}
