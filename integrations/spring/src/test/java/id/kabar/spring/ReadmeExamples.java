package id.kabar.spring;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** The first Java example of Kabar's README, and those of the starter's. */
class ReadmeExamples {

  private final JdbcTemplate jdbc;
  private final JavaMailSender mailSender;

  ReadmeExamples(JdbcTemplate jdbc, JavaMailSender mailSender) {
    this.jdbc = jdbc;
    this.mailSender = mailSender;
  }

  @Transactional
  public void pay(long orderId, String customerEmail) {
    jdbc.update("update orders set paid = true where id = ?", orderId);
    var email = new SimpleMailMessage();
    email.setTo(customerEmail);
    email.setSubject("Your order " + orderId);
    email.setText("Thank you.");
    mailSender.send(email);
  }

  @Bean
  ApplicationRunner firstEmail(JavaMailSender mailSender, TransactionTemplate transaction) {
    return arguments -> {
      var email = new SimpleMailMessage();
      email.setTo("ani@example.com");
      email.setSubject("Hello");
      email.setText("It works.");
      transaction.executeWithoutResult(status -> mailSender.send(email));
    };
  }

  void announce(MimeMessage email, long postId) throws MessagingException {
    email.setHeader("X-Kabar-Key", "post-published-" + postId);
    email.setHeader("X-Kabar-Kind", "post-published");
    email.setHeader("X-Kabar-Reference", "post-" + postId);
    mailSender.send(email);
  }

  @Bean
  EmailLabeler emailLabeler() {
    Pattern receipt = Pattern.compile("Your order (\\d+)");
    return email -> {
      Matcher subject = receipt.matcher(String.valueOf(email.getSubject()));
      return subject.matches()
          ? EmailLabels.ofKind("receipt").withReference(subject.group(1))
          : EmailLabels.NONE;
    };
  }
}
