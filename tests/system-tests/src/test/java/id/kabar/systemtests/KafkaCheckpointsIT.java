package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.systemtests.Shop.Purchase;
import id.kabar.testservers.OnlyInProof;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the troubleshooting page's repair on a broker whose checkpoint files hold only zeros. */
@ExtendWith(RunningKabar.class)
@Tag("slow")
@OnlyInProof(name = "scenarios")
class KafkaCheckpointsIT {

  @Test
  void brokerStartsAgainWithItsRecords(Kabar kabar) throws Exception {
    String page = Files.readString(Script.CHECKOUT.resolve("docs/operations/troubleshooting.md"));
    var repair = Pattern.compile("--entrypoint find kafka /var/lib/kafka/data (.+)").matcher(page);
    assertThat(repair.find()).as("the page has the repair").isTrue();
    Purchase before = kabar.shop().buy();
    kabar.awaitConsumed();
    kabar.stop(Kabar.KAFKA);
    Path data = kabar.stack().home().resolve("kafka/data");
    try (var files = Files.walk(data)) {
      for (Path file : files.filter(it -> it.toString().endsWith("-checkpoint")).toList()) {
        Files.write(file, new byte[64]);
      }
    }
    assertThatThrownBy(() -> kabar.start(Kabar.KAFKA)).isInstanceOf(RuntimeException.class);
    assertThat(new Logs(kabar.stack().home()).linesWith("Malformed line in checkpoint file"))
        .isNotEmpty();

    var find = new ProcessBuilder("sh", "-c", "find . " + repair.group(1)).directory(data.toFile());
    assertThat(find.start().waitFor()).isZero();
    kabar.start(Kabar.KAFKA);

    kabar.awaitEmail(kabar.eventOf(kabar.shop().buy()));
    assertThat(kabar.recordsOf(before)).hasSize(1);
  }
}
