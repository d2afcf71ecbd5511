package id.kabar.systemtests;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Extracts a page's {@code sh} blocks, except those after a "not executed" comment. */
final class ShellBlocks {

  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^(<!-- not executed[^\n]*\n+)?```sh\n(.+?)^```$");

  private ShellBlocks() {}

  static String of(Path page) throws IOException {
    return BLOCK
        .matcher(Files.readString(page))
        .results()
        .filter(block -> block.group(1) == null)
        .map(block -> block.group(2))
        .collect(joining());
  }
}
