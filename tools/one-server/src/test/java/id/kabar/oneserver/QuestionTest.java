package id.kabar.oneserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuestionTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          FROM      | Toko, Inc. <a+b@bücher.example> | Toko, Inc. <a+b@bücher.example>
          PROVIDER  | SendGrid                        | sendgrid
          SMTP_HOST | host.docker.internal            | host.docker.internal
          CURRENCY  | ' eur '                         | EUR
          TIME_ZONE | asia/jakarta                    | Asia/Jakarta
          LANGUAGES | DE, pt_br                       | de,pt-BR
          """)
  void normalizesAValidAnswer(Question question, String answer, String setting) {
    assertThat(question.read(answer)).isEqualTo(setting);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SHOP_NAME     | ' '                      | must not be empty
          SMTP_PASSWORD | a${b:c}                  | reference to another setting
          RESEND_KEY    | 're_1 '                  | Remove the space
          FROM          | Toko Sari                | Write one sender
          FROM          | a@x.example, b@x.example | Write one sender
          PROVIDER      | mailgun                  | Choose one of smtp
          SMTP_HOST     | LocalHost                | host.docker.internal
          SMTP_HOST     | 127.0.0.1                | host.docker.internal
          SMTP_HOST     | smtp.example.com:587     | without a scheme or port
          SMTP_PORT     | 65536                    | between 1 and 65535
          SES_REGION    | Jakarta                  | Region code
          HTTP_URL      | http://localhost:8089    | host.docker.internal
          HTTP_URL      | mail.example.com         | HTTP or HTTPS URL
          CURRENCY      | DEM                      | current currency
          TIME_ZONE     | Jakarta/Asia             | name of a time zone
          LANGUAGES     | de,jp                    | language codes
          LANGUAGES     | German                   | language codes
          """)
  void rejectsAnInvalidAnswerWithTheFix(Question question, String answer, String fix) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> question.read(answer))
        .withMessageContaining(fix);
  }

  @Test
  void noAnswerCanAddALineToAnEnvFile() {
    assertThat(Question.values())
        .allSatisfy(
            question ->
                assertThatIllegalArgumentException()
                    .isThrownBy(() -> question.read("a\nEMAIL_URL=b"))
                    .withMessageContaining("line break"));
  }
}
