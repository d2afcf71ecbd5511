package id.kabar.testservers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/** Builds a plugin with javac and jar, as docs/guides/custom-provider.md describes. */
public final class PluginJar {

  private PluginJar() {}

  public static void build(Path source, Path folder) {
    String classes = folder.resolve("classes").toString();
    run(
        "javac",
        "-proc:none",
        "-cp",
        System.getProperty("java.class.path"),
        "-d",
        classes,
        source.toString());
    run("jar", "--create", "--file", folder.resolve("plugin.jar").toString(), "-C", classes, ".");
  }

  private static void run(String tool, String... arguments) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    int exitCode = ToolProvider.findFirst(tool).orElseThrow().run(writer, writer, arguments);
    assertThat(exitCode).as("%s: %s", tool, output).isZero();
  }
}
