package id.kabar.notification.content;

import id.kabar.notification.delivery.EmailCalls;
import id.kabar.notification.event.OrderPaid;
import id.kabar.notification.operator.Problems;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import java.time.Instant;
import java.util.Currency;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows an operator what customers get, and tries whether the provider takes it. */
@RestController
@RequestMapping("/email")
record EmailController(PaymentEmails emails, EmailCalls calls) {

  private static final Logger log = LoggerFactory.getLogger(EmailController.class);

  /** Whom to send an example to. */
  record Test(@Nullable String to, @Nullable String locale) {}

  /**
   * What the provider said.
   *
   * @param answer its id of the email, or why it did not take it
   */
  record Answer(boolean accepted, String answer) {}

  @GetMapping("/preview")
  Email preview(@RequestParam(required = false) @Nullable String locale) {
    return emails.of(example("customer@example.com", locale));
  }

  @PostMapping("/test")
  Answer test(@RequestBody Test test) {
    String to = test.to() == null ? "" : test.to().strip();
    if (!OrderPaid.isAddress(to)) {
      throw Problems.badRequest("to: give one address, such as me@example.com");
    }
    Answer answer;
    try {
      answer = new Answer(true, calls.test(emails.of(example(to, test.locale()))));
    } catch (EmailNotSent e) {
      answer = new Answer(false, e.failure().why());
    }
    log.info("An operator's test email: {}", answer);
    return answer;
  }

  private static OrderPaid example(String to, @Nullable String locale) {
    Locale language = null;
    if (locale != null && !locale.isBlank()) {
      language = Locale.forLanguageTag(locale.strip().replace('_', '-'));
      if (language.getLanguage().isEmpty()) {
        throw Problems.badRequest("locale: give a language such as id or en-GB");
      }
    }
    Currency rupiah = Currency.getInstance("IDR");
    UUID id = UUID.randomUUID();
    return new OrderPaid(id, id, to, 15_000_000, rupiah, Instant.now(), language, "Sari");
  }
}
