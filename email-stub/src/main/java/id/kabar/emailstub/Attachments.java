package id.kabar.emailstub;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import wiremock.com.fasterxml.jackson.annotation.JsonInclude;

/** Keeps the bytes of the latest attachments for download, once per content. */
final class Attachments {

  private static final int BYTES_KEPT = 16 * 1024 * 1024;
  private static final int FILES_KEPT = 1_000;

  private final SequencedMap<String, byte[]> contents = new LinkedHashMap<>();
  private int bytesKept;

  /** What the inbox shows of an attachment, also after its bytes have been dropped. */
  record Summary(
      String name,
      String contentType,
      int size,
      String sha256,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String contentId) {}

  Summary add(String name, String contentType, byte[] content, @Nullable String contentId) {
    String sha256 = Sha256.of(content).hex();
    keep(sha256, content);
    return new Summary(name, contentType, content.length, sha256, contentId);
  }

  synchronized Optional<byte[]> find(String sha256) {
    return Optional.ofNullable(contents.get(sha256));
  }

  synchronized void clear() {
    contents.clear();
    bytesKept = 0;
  }

  private synchronized void keep(String sha256, byte[] content) {
    if (contents.putLast(sha256, content) == null) {
      bytesKept += content.length;
    }
    while (bytesKept > BYTES_KEPT || contents.size() > FILES_KEPT) {
      bytesKept -= contents.pollFirstEntry().getValue().length;
    }
  }
}
