package id.kabar.oneserver.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class StackOptionsTest {

  @Test
  void suggestedCommandsSelectTheSameServerFolder() {
    var typed =
        ServerCli.commandLine(Map.of()).parseArgs("backup", "--folder", "my shop", "--keep=2");

    assertThat(StackOptions.typedIn(typed)).isEqualTo(" --folder 'my shop'");
  }
}
