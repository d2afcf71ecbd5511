package id.kabar.notification.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AttachmentTest {

  @Test
  void nameIsOneLineAndNeverEmpty() {
    assertThat(named("a\r\nb\0c\u0085d\u2028🧾").name()).isEqualTo("a__b_c_d_🧾");
    assertThat(named(" ").name()).isEqualTo("attachment");
  }

  @ParameterizedTest
  @ValueSource(strings = {"image/svg+xml", "text/calendar; charset=\"UTF-8\";method=REQUEST"})
  void keepsAValidMediaType(String type) {
    assertThat(new Attachment("a", type, new byte[0]).contentType()).isEqualTo(type);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "pdf",
        "text/plain\r\nBcc: a",
        "text/plain\n",
        "text/plain; name=other.exe",
        "Message/RFC822",
        "multipart/mixed; boundary=b"
      })
  void replacesAMediaTypeThatWouldChangeTheEmail(String type) {
    assertThat(new Attachment("a", type, new byte[0]).contentType())
        .isEqualTo("application/octet-stream");
  }

  @ParameterizedTest
  @CsvSource({"3, 0, 3", "3, 1, 11", "3, 5, 43", "10, 5, 45", "60, 5, 60"})
  void extendsTheTimeLimitOfACall(int timeout, int megabytes, int seconds) {
    var provider =
        new SelectedProvider("any", (_, _) -> "", Duration.ofSeconds(timeout), Duration.ZERO);
    var file = new Attachment("a", "text/csv", new byte[megabytes * 1024 * 1024]);

    assertThat(provider.maxCallTime(new Email("", "", "", "", "").withAttachments(List.of(file))))
        .hasSeconds(seconds);
  }

  @ParameterizedTest
  @CsvSource({
    "a, 204800, 3",
    "a, 1048576, 11",
    "茶, 349526, 11",
    "a, 4000000, 33",
    "茶, 4000000, 45"
  })
  void largeBodiesExtendTheTimeLimitAsFilesDo(String letter, int count, int seconds) {
    Email email = GivenMessages.withBodies("", letter.repeat(count));

    assertThat(SelectedProvider.maxCallTime(Duration.ofSeconds(3), email)).hasSeconds(seconds);
  }

  private static Attachment named(String name) {
    return new Attachment(name, "text/plain", new byte[0]);
  }
}
