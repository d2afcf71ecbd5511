package id.kabar.operatorcli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

@ResourceLock(Resources.SYSTEM_OUT)
@Tag("slow")
class ChildOutputTest {

  @Test
  void programFinishesAlthoughItsOutputCannotBeWritten() throws Exception {
    PrintStream out = System.out;
    PrintStream err = System.err;
    var closed = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
    closed.close();
    var errors = new ByteArrayOutputStream();
    var program = new ProcessBuilder("sh", "-ec", "seq 100000; echo done >&2; exit 7").inheritIO();
    try {
      System.setOut(closed);
      System.setErr(new PrintStream(errors, true, UTF_8));

      assertThat(ChildOutput.run(program)).isEqualTo(7);
    } finally {
      System.setOut(out);
      System.setErr(err);
    }

    assertThat(closed.checkError()).isTrue();
    assertThat(errors.toString(UTF_8)).isEqualTo("done\n");
  }
}
