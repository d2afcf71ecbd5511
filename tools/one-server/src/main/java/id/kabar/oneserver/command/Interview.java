package id.kabar.oneserver.command;

import id.kabar.oneserver.Question;
import id.kabar.operatorcli.output.Terminal;
import java.io.Console;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects valid answers from options, then from the environment (secrets only), then a prompt. */
final class Interview {

  /** Returns null at the end of the input. */
  interface Prompt {
    @Nullable String ask(Question question);
  }

  private final Map<String, String> options;
  private final Map<String, String> environment;
  private final @Nullable Prompt prompt;
  private boolean prompted;
  private boolean ended;

  /**
   * Asks nothing yet.
   *
   * @param options values by option name; for the secret's option, the content of its file
   * @param prompt null without a terminal
   */
  Interview(Map<String, String> options, Map<String, String> environment, @Nullable Prompt prompt) {
    this.options = options;
    this.environment = environment;
    this.prompt = prompt;
  }

  static @Nullable Prompt terminal() {
    return Optional.ofNullable(System.console())
        .filter(Console::isTerminal)
        .map(Interview::on)
        .orElse(null);
  }

  private static Prompt on(Console console) {
    return question ->
        question.isSecret()
            ? Optional.ofNullable(console.readPassword("%s: ", question.prompt()))
                .map(String::new)
                .orElse(null)
            : console.readLine("%s: ", question.prompt());
  }

  Map<Question, String> answers() {
    Map<Question, String> answers = new EnumMap<>(Question.class);
    for (Question question : Question.values()) { // before anyone has typed an answer in vain
      if (!question.option().equals(Question.SECRET_OPTION)) {
        given(question).ifPresent(answer -> answers.put(question, answer));
      }
    }
    List<String> missing = new ArrayList<>();
    Set<String> unused = new TreeSet<>(options.keySet());
    for (Question question : Question.values()) {
      if (question.follows(answers)) {
        unused.remove(question.option());
        Optional<String> answer = given(question).or(() -> ask(question));
        answer.ifPresent(value -> answers.put(question, value));
        if (answer.isEmpty() && !question.isOptional()) {
          missing.add(
              question.option()
                  + (question.isSecret() ? " (or the variable " + question.variable() + ")" : ""));
        }
      }
    }
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException(
          "Missing options: %s. Add them, or run the command in a terminal to be asked."
              .formatted(String.join(", ", missing)));
    }
    if (!unused.isEmpty()) {
      throw new IllegalArgumentException(
          "These options do not apply to the provider %s: %s. Remove them%s."
              .formatted(
                  answers.get(Question.PROVIDER),
                  String.join(", ", unused),
                  unused.contains(Question.SECRET_OPTION)
                      ? ", or add the secret's --smtp-user or --ses-access-key-id"
                      : ""));
    }
    return answers;
  }

  private Optional<String> given(Question question) {
    boolean fromEnvironment = question.isSecret() && !options.containsKey(question.option());
    String source = fromEnvironment ? question.variable() : question.option();
    try {
      return Optional.ofNullable((fromEnvironment ? environment : options).get(source))
          .map(question::read);
    } catch (IllegalArgumentException e) {
      String fix = e.getMessage() + (fromEnvironment ? " Or unset the variable." : "");
      throw new IllegalArgumentException("Invalid %s. %s".formatted(source, fix), e);
    }
  }

  /**
   * A command line with all required options runs without a question, even in a terminal. One with
   * some options gets the extra questions only if it answers one of them.
   */
  private boolean skips(Question question) {
    var extras = Stream.of(Question.values()).filter(Question::isExtra).map(Question::option);
    if (question.isExtra() && !options.isEmpty() && extras.noneMatch(options::containsKey)) {
      return true;
    }
    boolean nextIsAsked = question == Question.CURRENCY && given(Question.TIME_ZONE).isEmpty();
    return question == Question.SUBNET || (question.isOptional() && !prompted && !nextIsAsked);
  }

  private Optional<String> ask(Question question) {
    if (prompt == null || ended || skips(question)) {
      return Optional.empty();
    }
    prompted = true;
    while (true) {
      String answer = prompt.ask(question);
      ended = answer == null;
      if (ended && !question.isExtra()) {
        throw new IllegalArgumentException("The input ended, and nothing was written.");
      }
      if (answer == null || (answer.isBlank() && question.isOptional())) {
        return Optional.empty();
      }
      try {
        return Optional.of(question.read(answer));
      } catch (IllegalArgumentException e) {
        Terminal.error("%s", e.getMessage());
      }
    }
  }
}
