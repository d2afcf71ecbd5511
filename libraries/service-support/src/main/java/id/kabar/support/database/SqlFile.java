package id.kabar.support.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.springframework.core.io.ClassPathResource;

/** Reads the statements that are kept in {@code .sql} files. */
public final class SqlFile {

  private SqlFile() {}

  /** Reads a resource in the package of the class that runs the statement. */
  public static String read(Class<?> owner, String name) {
    try {
      return new ClassPathResource(name, owner).getContentAsString(UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
