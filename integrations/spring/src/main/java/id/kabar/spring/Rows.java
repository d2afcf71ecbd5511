package id.kabar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** An email's payloads, one per recipient, and its reference, which may be empty. */
record Rows(Iterable<String> payloads, String reference) {

  /** Returns the value of {@code reference_digest}, which fits the column for any reference. */
  static String digest(String reference) {
    try {
      byte[] text = reference.strip().getBytes(UTF_8);
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text));
    } catch (NoSuchAlgorithmException failure) {
      throw new IllegalStateException("Failed to hash a reference", failure);
    }
  }
}
