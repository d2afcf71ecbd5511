package id.kabar.oneserver.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import id.kabar.oneserver.Question;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterviewTest {

  private static final Interview.Prompt UNUSED =
      question -> {
        throw new AssertionError("Asked for " + question);
      };

  private final Map<String, String> options =
      new HashMap<>(
          Map.of(
              "--shop-name",
              "Toko",
              "--from",
              "a@toko.example",
              "--currency",
              "IDR",
              "--time-zone",
              "UTC"));

  @Test
  void withoutATerminalNamesEveryMissingOption() {
    var interview =
        new Interview(Map.of("--provider", "resend", "--currency", "EUR"), Map.of(), null);

    assertThatIllegalArgumentException()
        .isThrownBy(interview::answers)
        .withMessageContaining(
            "--shop-name, --from, --secret-file (or the variable EMAIL_RESEND_API_KEY), --time-zone.");
  }

  @Test
  void asksOnlyForTheChosenProviderAndAgainAfterAnInvalidAnswer() {
    var typed =
        new ArrayDeque<>(List.of("smtp", "mail:25", "mail.example", "", "sari", "pa$$", "de fr"));

    assertThat(new Interview(options, Map.of(), _ -> typed.remove()).answers())
        .containsEntry(Question.SMTP_HOST, "mail.example")
        .containsEntry(Question.SMTP_PASSWORD, "pa$$")
        .containsEntry(Question.LANGUAGES, "de,fr")
        .doesNotContainKey(Question.SMTP_PORT);
  }

  @ParameterizedTest
  @CsvSource({"Yes, true", "no, false", "'',"})
  void asksWhetherAnHttpEndpointHonorsIdempotencyKeys(String answer, @Nullable String setting) {
    var typed = new ArrayDeque<>(List.of("http", "https://mail.example", "", "maybe", answer, ""));

    assertThat(
            new Interview(options, Map.of(), _ -> typed.remove()).answers().get(Question.HTTP_KEYS))
        .isEqualTo(setting);
    assertThat(typed).isEmpty();
  }

  @Test
  void completeOptionsNeedNoQuestionAndIgnoreOtherProvidersVariables() {
    options.putAll(Map.of("--provider", "ses", "--ses-region", "eu-west-1"));

    assertThat(
            new Interview(options, Map.of("SPRING_MAIL_PASSWORD", "x"), UNUSED).answers().keySet())
        .noneMatch(Question::isSecret)
        .contains(Question.SES_REGION);
  }

  @Test
  void secretComesFromItsFileOrElseItsVariable() {
    options.put("--provider", "postmark");
    var interview =
        new Interview(options, Map.of("EMAIL_POSTMARK_SERVER_TOKEN", "variable"), UNUSED);

    assertThat(interview.answers()).containsEntry(Question.POSTMARK_TOKEN, "variable");
    options.put("--secret-file", "file");
    assertThat(interview.answers()).containsEntry(Question.POSTMARK_TOKEN, "file");
  }

  @Test
  void rejectsAnOptionThatWouldBeIgnored() {
    options.putAll(Map.of("--provider", "smtp", "--smtp-host", "mail", "--secret-file", "x"));

    assertThatIllegalArgumentException()
        .isThrownBy(new Interview(options, Map.of(), UNUSED)::answers)
        .withMessageContainingAll("do not apply", "--secret-file", "--smtp-user");
  }

  @Test
  void withoutOptionsAsksTheExtraQuestionsLastAndAcceptsTheEndOfTheInputThere() {
    var typed =
        new ArrayDeque<>(
            List.of("Toko", "a@toko.example", "resend", "key", "", "UTC", "", "mysql://db/shop"));

    assertThat(new Interview(Map.of(), Map.of(), _ -> typed.poll()).answers())
        .containsKey(Question.SHOP_DATABASE)
        .doesNotContainKeys(Question.CURRENCY, Question.SENDERS);
  }

  @Test
  void anExtraOptionBringsTheOtherExtraQuestions() {
    options.putAll(Map.of("--provider", "resend", "--support-user", "sari"));
    var typed = new ArrayDeque<>(List.of("key", "", "", "", "https://chat.example/1"));

    assertThat(new Interview(options, Map.of(), _ -> typed.remove()).answers())
        .containsEntry(Question.CHAT_WEBHOOK, "https://chat.example/1");
  }

  @Test
  void asksForTheCurrencyOnlyAlongWithARequiredAnswer() {
    options.putAll(Map.of("--provider", "smtp", "--smtp-host", "mail"));
    options.remove("--currency");
    assertThat(new Interview(options, Map.of(), UNUSED).answers())
        .doesNotContainKey(Question.CURRENCY);

    options.remove("--time-zone");
    var typed = new ArrayDeque<>(List.of("EUR", "UTC", ""));
    assertThat(new Interview(options, Map.of(), _ -> typed.remove()).answers())
        .containsEntry(Question.CURRENCY, "EUR");
  }

  @Test
  void endsWithTheInput() {
    assertThatIllegalArgumentException()
        .isThrownBy(new Interview(options, Map.of(), _ -> null)::answers)
        .withMessageContaining("nothing was written");
  }
}
