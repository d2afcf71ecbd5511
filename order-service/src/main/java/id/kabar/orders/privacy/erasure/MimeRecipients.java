package id.kabar.orders.privacy.erasure;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.orders.attachment.AttachmentSql;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.support.addresses.StoredAddress;
import id.kabar.support.mime.RawMessage;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Overwrites a former address among the recipients that stored MIME messages name. What remains is
 * no address, so such a message is sent with only its current recipient in To.
 */
record MimeRecipients(JdbcClient jdbc, EmailAddress former) {

  private static final Pattern HEADER =
      Pattern.compile("(?dims)^(To|Cc|" + RawMessage.ENVELOPE_TO + ")[ \\t]*:.*?$(?!\\n[ \\t])");

  void eraseFrom(UUID orderOrEmail) {
    RowCallbackHandler overwrite =
        row -> {
          byte[] stored = row.getBytes("headers");
          byte[] erased = withoutAddress(stored);
          if (!Arrays.equals(stored, erased)) {
            jdbc.sql(FormerAddressSql.OVERWRITE_MIME_HEADERS)
                .param("eventId", row.getObject("event_id"))
                .param("mime", AttachmentSql.MIME)
                .param("headers", erased)
                .update();
          }
        };
    jdbc.sql(FormerAddressSql.MIME_HEADERS)
        .param("id", orderOrEmail)
        .param("mime", AttachmentSql.MIME)
        .query(overwrite);
  }

  /** Keeps the length, because a download may be reading the message in parts. */
  private byte[] withoutAddress(byte[] headers) {
    boolean isUtf8 = Arrays.equals(headers, new String(headers, UTF_8).getBytes(UTF_8));
    Charset charset = isUtf8 ? UTF_8 : ISO_8859_1;
    Pattern address = Pattern.compile(new StoredAddress(former.spellings()).pattern());
    return HEADER
        .matcher(new String(headers, charset))
        .replaceAll(
            header ->
                Matcher.quoteReplacement(
                    address
                        .matcher(header.group())
                        .replaceAll(found -> "x".repeat(found.group().getBytes(charset).length))))
        .getBytes(charset);
  }
}
