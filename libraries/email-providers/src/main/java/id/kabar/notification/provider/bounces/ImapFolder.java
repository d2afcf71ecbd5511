package id.kabar.notification.provider.bounces;

import static java.util.Objects.requireNonNullElse;

import jakarta.mail.Folder;
import jakarta.mail.MessagingException;
import jakarta.mail.Store;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.eclipse.angus.mail.iap.ByteArray;
import org.eclipse.angus.mail.iap.Response;
import org.eclipse.angus.mail.imap.IMAPFolder;
import org.eclipse.angus.mail.imap.protocol.BODY;
import org.eclipse.angus.mail.imap.protocol.FetchResponse;
import org.eclipse.angus.mail.imap.protocol.IMAPResponse;
import org.eclipse.angus.mail.imap.protocol.INTERNALDATE;
import org.eclipse.angus.mail.imap.protocol.UID;
import org.jspecify.annotations.Nullable;

/**
 * A folder that is open for reading. It sends its own commands, because Jakarta Mail's messages
 * cannot limit the length of a header, and stay in memory until the folder is closed.
 */
final class ImapFolder {

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("d-MMM-yyyy", Locale.US).withZone(ZoneOffset.UTC);

  /** The start of one section of a message. */
  record Section(long uid, Instant arrival, ByteArray bytes) {}

  private final IMAPFolder folder;
  private @Nullable String omission;

  ImapFolder(Store store, String name) throws MessagingException {
    folder = (IMAPFolder) store.getFolder(name);
    folder.open(Folder.READ_ONLY);
  }

  /** Changes when the server renumbers the messages. */
  long uidValidity() throws MessagingException {
    return folder.getUIDValidity();
  }

  /** The messages after a UID that have arrived since a day, which is in the server's time zone. */
  List<Long> search(long afterUid, Instant since) throws MessagingException {
    List<Long> uids = new ArrayList<>();
    for (Response each :
        run("UID SEARCH UID " + (afterUid + 1) + ":* SINCE " + DATE.format(since))) {
      if (each instanceof IMAPResponse found && found.keyEquals("SEARCH")) {
        for (long uid = found.readLong(); uid != -1; uid = found.readLong()) {
          uids.add(uid);
        }
      }
    }
    // The range includes the last message, even if its UID is lower.
    return uids.stream().filter(uid -> uid > afterUid).sorted().toList();
  }

  /** Marks no message as seen. */
  List<Section> fetch(List<Long> uids, String section, int maxBytes) throws MessagingException {
    String set = uids.stream().map(String::valueOf).collect(Collectors.joining(","));
    List<Section> sections = new ArrayList<>();
    for (Response each :
        run(
            "UID FETCH "
                + set
                + " (INTERNALDATE BODY.PEEK["
                + section
                + "]<0."
                + maxBytes
                + ">)")) {
      if (each instanceof FetchResponse message) {
        UID uid = message.getItem(UID.class);
        INTERNALDATE arrival = message.getItem(INTERNALDATE.class);
        BODY body = message.getItem(BODY.class);
        if (uid != null && arrival != null && body != null) {
          ByteArray bytes = requireNonNullElse(body.getByteArray(), new ByteArray(0));
          sections.add(new Section(uid.uid, arrival.getDate().toInstant(), bytes));
        }
      }
    }
    if (sections.size() < uids.size()) {
      omission = requireNonNullElse(omission, "It did not return a message that it had listed");
    }
    return sections;
  }

  /** An omission fails only here, so that one message cannot keep the others unread. */
  void requireNothingOmitted() throws MessagingException {
    if (omission != null) {
      throw new MessagingException(omission);
    }
  }

  private Response[] run(String command) throws MessagingException {
    return (Response[])
        folder.doCommand(
            protocol -> {
              Response[] responses = protocol.command(command, null);
              Response result = responses[responses.length - 1];
              if (result.isNO()) {
                omission = "It refused a command: " + result.getRest();
              } else {
                protocol.handleResult(result);
              }
              return responses;
            });
  }
}
