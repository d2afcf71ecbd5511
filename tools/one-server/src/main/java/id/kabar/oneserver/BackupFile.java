package id.kabar.oneserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.serviceclient.ServerFailed;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** A backup: a ZIP file with both dumps, the owner's files, and a manifest that lists them. */
record BackupFile(Path path, Manifest manifest) {

  /** The prefix of the entries that hold the owner's files. */
  static final String FOLDER = "folder/";

  private static final String MANIFEST = "kabar-backup.json";

  /**
   * Describes a backup.
   *
   * @param version of the services that wrote the databases
   * @param createdAt when the first dump began
   * @param lineage equal in backups of the same databases, also after they were restored
   * @param sha256 of every other entry, by its name
   */
  record Manifest(String version, Instant createdAt, String lineage, Map<String, String> sha256) {

    Manifest {
      Version.parse(version);
      Objects.requireNonNull(createdAt, "createdAt");
      Objects.requireNonNull(lineage, "lineage");
      sha256 = Map.copyOf(sha256);
    }
  }

  /** The time by which messages and the restore's pause name this backup. */
  Instant time() {
    return manifest.createdAt().truncatedTo(ChronoUnit.SECONDS);
  }

  /** Writes the files under these entry names. */
  static void write(
      OutputStream target, String version, Instant at, String lineage, Map<String, Path> files)
      throws IOException {
    Map<String, String> checksums = new TreeMap<>();
    try (var zip = new ZipOutputStream(new BufferedOutputStream(target))) {
      zip.setLevel(Deflater.BEST_SPEED); // pg_dump has compressed nearly all of it
      for (Map.Entry<String, Path> file : new TreeMap<>(files).entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        checksums.put(file.getKey(), copy(Files.newInputStream(file.getValue()), zip));
      }
      zip.putNextEntry(new ZipEntry(MANIFEST));
      zip.write(
          JsonMapper.shared().writeValueAsBytes(new Manifest(version, at, lineage, checksums)));
    }
  }

  /**
   * Reads the manifest only.
   *
   * @throws ServerFailed if the file is truncated or is not a backup
   */
  static BackupFile open(Path path) {
    try (var zip = new ZipFile(path.toFile())) {
      ZipEntry entry = zip.getEntry(MANIFEST);
      if (entry == null) {
        throw unusable(path, "it has no " + MANIFEST);
      }
      Manifest manifest = JsonMapper.shared().readValue(zip.getInputStream(entry), Manifest.class);
      if (manifest == null) {
        throw unusable(path, "its manifest is empty");
      }
      return new BackupFile(path, manifest);
    } catch (ZipException e) {
      throw unusable(path, "it is truncated, or not a ZIP file");
    } catch (JacksonException e) {
      throw unusable(path, "its manifest is invalid");
    } catch (IOException e) {
      throw new ServerFailed("Cannot read %s: %s".formatted(path, e), e);
    }
  }

  /**
   * Reads the whole file.
   *
   * @throws ServerFailed unless that version of Kabar can restore it
   */
  void verify(String version) {
    if (Release.isNewer(manifest.version(), version)) {
      throw new ServerFailed(
          "%s is a backup of Kabar %s, and this is %s. Restore it with release %2$s or a later one."
              .formatted(path, manifest.version(), version));
    }
    List<String> dumps = Database.dumpNames();
    for (String required :
        List.of(dumps.getFirst(), dumps.getLast(), FOLDER + ".env", FOLDER + OwnersFiles.LAST)) {
      if (!manifest.sha256().containsKey(required)) {
        throw unusable(path, "it has no " + required);
      }
    }
    for (String name : manifest.sha256().keySet()) {
      if (!dumps.contains(name) && !isOwnersFile(name)) {
        throw unusable(path, "it has the unexpected entry " + name);
      }
      read(name, OutputStream.nullOutputStream());
    }
  }

  /** The owner's files, relative to the server folder. */
  List<String> ownersFiles() {
    return manifest.sha256().keySet().stream()
        .filter(BackupFile::isOwnersFile)
        .map(name -> name.substring(FOLDER.length()))
        .sorted()
        .toList();
  }

  /** The text of the folder's {@code .env}. */
  String env() {
    var bytes = new ByteArrayOutputStream();
    read(FOLDER + ".env", bytes);
    return bytes.toString(UTF_8);
  }

  /** Whether an entry has the same content as a file. */
  boolean matches(String name, Path file) throws IOException {
    return Files.isRegularFile(file)
        && copy(Files.newInputStream(file), OutputStream.nullOutputStream())
            .equals(manifest.sha256().get(name));
  }

  /** Copies an entry, and fails afterwards if its checksum is wrong. */
  void read(String name, OutputStream target) {
    try (var zip = new ZipFile(path.toFile())) {
      ZipEntry entry = zip.getEntry(name);
      if (entry == null) {
        throw unusable(path, "it has no " + name);
      }
      if (!copy(zip.getInputStream(entry), target).equals(manifest.sha256().get(name))) {
        throw unusable(path, "the checksum of " + name + " is wrong");
      }
    } catch (ZipException e) {
      throw unusable(path, name + " is damaged");
    } catch (IOException e) {
      throw new ServerFailed("Cannot copy %s from %s: %s".formatted(name, path, e), e);
    }
  }

  private static boolean isOwnersFile(String name) {
    return name.startsWith(FOLDER) && OwnersFiles.includes(name.substring(FOLDER.length()));
  }

  /** Closes the source, and returns its checksum. */
  private static String copy(InputStream source, OutputStream target) throws IOException {
    try (var digesting = new DigestInputStream(source, MessageDigest.getInstance("SHA-256"))) {
      digesting.transferTo(target);
      return HexFormat.of().formatHex(digesting.getMessageDigest().digest());
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("Every Java runtime has SHA-256", e);
    }
  }

  private static ServerFailed unusable(Path path, String cause) {
    return new ServerFailed(
        "%s is not a usable backup: %s. Copy it again, or choose another file that `./kabar backup` wrote."
            .formatted(path, cause));
  }
}
