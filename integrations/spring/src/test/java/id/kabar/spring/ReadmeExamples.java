package id.kabar.spring;

import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.annotation.Transactional;

/** The first Java example of Kabar's README, and that of the starter's. */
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
  ApplicationRunner firstEmail(JavaMailSender mailSender) {
    return arguments -> {
      var email = new SimpleMailMessage();
      email.setTo("ani@example.com");
      email.setSubject("Hello");
      email.setText("It works.");
      mailSender.send(email);
    };
  }
}
