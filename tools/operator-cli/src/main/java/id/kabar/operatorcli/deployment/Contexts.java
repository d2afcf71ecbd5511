package id.kabar.operatorcli.deployment;

import static java.util.stream.Collectors.joining;

import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/** Saved deployments: one properties file each, which never contains a password. */
record Contexts(Path folder) {

  private static final String SUFFIX = ".properties";

  static Contexts of(Map<String, String> environment) {
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    return new Contexts(
        Path.of(
            environment.getOrDefault("XDG_CONFIG_HOME", home + "/.config"), "kabar", "contexts"));
  }

  List<String> names() {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(SUFFIX))
          .map(name -> name.substring(0, name.length() - SUFFIX.length()))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw failure(e);
    }
  }

  Map<TargetSetting, String> read(String name) {
    Properties saved = new Properties();
    try (Reader reader = Files.newBufferedReader(existing(name))) {
      saved.load(reader);
    } catch (IOException e) {
      throw failure(e);
    }
    Map<TargetSetting, String> settings = new EnumMap<>(TargetSetting.class);
    for (TargetSetting setting : TargetSetting.values()) {
      if (saved.remove(setting.key()) instanceof String value && !value.isBlank()) {
        settings.put(setting, value);
      }
    }
    if (!saved.isEmpty()) {
      throw new IllegalArgumentException(
          "%s has unknown keys %s. Valid keys: %s."
              .formatted(
                  file(name),
                  saved.keySet(),
                  Stream.of(TargetSetting.values())
                      .map(TargetSetting::key)
                      .collect(joining(", "))));
    }
    return settings;
  }

  Path write(String name, Map<TargetSetting, String> settings) {
    Properties saved = new Properties();
    settings.forEach(
        (setting, value) -> saved.setProperty(setting.key(), setting.normalize(value)));
    try {
      Files.createDirectories(folder);
      try (Writer writer = Files.newBufferedWriter(file(name))) {
        saved.store(writer, null);
      }
      return file(name);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  void delete(String name) {
    try {
      Files.delete(existing(name));
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private Path existing(String name) {
    if (!Files.exists(file(name))) {
      throw new IllegalArgumentException(
          "Unknown context '%s'. Saved contexts: %s. Create one with `./kabar context set`."
              .formatted(name, names().isEmpty() ? "none" : String.join(", ", names())));
    }
    return file(name);
  }

  private Path file(String name) {
    if (!name.matches("\\w[\\w.-]*")) {
      throw new IllegalArgumentException(
          "Invalid context name '%s'. Use letters, digits, dots and hyphens.".formatted(name));
    }
    return folder.resolve(name + SUFFIX);
  }

  private ServerFailed failure(IOException e) {
    return new ServerFailed("Cannot access the contexts in %s: %s".formatted(folder, e), e);
  }
}
