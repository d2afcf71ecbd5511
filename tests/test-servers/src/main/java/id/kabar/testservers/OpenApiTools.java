package id.kabar.testservers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs the tools that API users apply to an OpenAPI description. A tool that fails throws an {@link
 * AssertionError} with its output.
 */
public final class OpenApiTools {

  private final Path folder;

  /** Prepares an empty folder as a Node.js project. */
  public OpenApiTools(Path folder, String description) throws IOException {
    this.folder = folder;
    Files.createSymbolicLink(folder.resolve("node_modules"), ExternalProgram.nodeModules());
    Files.writeString(folder.resolve("package.json"), "{\"type\": \"module\"}");
    Files.writeString(folder.resolve("openapi.json"), description);
  }

  /** Applies Redocly's recommended rules and returns its report. */
  public String lint() throws IOException, InterruptedException {
    return node("node_modules/.bin/redocly", "lint", "--format=stylish", "openapi.json");
  }

  /**
   * Generates {@code api.ts}, compiles the client strictly against it, runs it and returns its
   * output.
   */
  public String runClient(String typescript) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("client.ts"), typescript);
    node("node_modules/.bin/openapi-typescript", "openapi.json", "--output", "api.ts");
    node(
        "node_modules/.bin/tsc",
        "--strict",
        "--skipLibCheck",
        "--typeRoots",
        "none", // else it parses the types that all other tools have installed
        "--target",
        "es2022",
        "--module",
        "nodenext",
        "client.ts");
    return node("client.js");
  }

  private String node(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(ExternalProgram.require("node").toString());
    Path output = folder.resolve("output.txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    // No telemetry and no update check: the tests stay offline.
    builder.environment().put("REDOCLY_TELEMETRY", "off");
    builder.environment().put("REDOCLY_SUPPRESS_UPDATE_NOTICE", "true");
    builder.environment().put("CI", "true");
    Process process = builder.start();
    try {
      if (!process.waitFor(5, TimeUnit.MINUTES) || process.exitValue() != 0) {
        throw new AssertionError(command + " failed:\n" + Files.readString(output));
      }
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }
}
