package id.kabar.notification.provider.bounces;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.provider.bounces.Watchdog.Stalled;
import jakarta.mail.Folder;
import jakarta.mail.MessagingException;
import jakarta.mail.Store;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.eclipse.angus.mail.iap.ByteArray;
import org.eclipse.angus.mail.iap.CommandFailedException;
import org.eclipse.angus.mail.iap.Response;
import org.eclipse.angus.mail.imap.IMAPFolder;
import org.eclipse.angus.mail.imap.protocol.BODY;
import org.eclipse.angus.mail.imap.protocol.FetchResponse;
import org.eclipse.angus.mail.imap.protocol.IMAPResponse;
import org.eclipse.angus.mail.imap.protocol.INTERNALDATE;
import org.eclipse.angus.mail.imap.protocol.UID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A folder that is open for reading. It sends its own commands, because Jakarta Mail's messages
 * cannot limit the length of a header, and stay in memory until the folder is closed.
 */
final class ImapFolder implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ImapFolder.class);

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("d-MMM-yyyy", Locale.US).withZone(ZoneOffset.UTC);

  /** The start of one section of a message. */
  record Section(long uid, Instant arrival, ByteArray bytes) {}

  /** The server rejects the client's requests for a while, whichever message they concern. */
  static final class Throttled extends MessagingException {
    private static final long serialVersionUID = 1L;

    private Throttled(MessagingException rejection) {
      super("The server is limiting requests", rejection);
    }
  }

  private final ImapServer server;
  private final Watchdog watchdog;
  private final long uidValidity;
  private final List<Long> passedOver = new ArrayList<>();
  private IMAPFolder folder;

  ImapFolder(ImapServer server, Watchdog watchdog) throws MessagingException {
    this.server = server;
    this.watchdog = watchdog;
    folder = open(server, watchdog);
    uidValidity = folder.getUIDValidity();
  }

  private static IMAPFolder open(ImapServer server, Watchdog watchdog) throws MessagingException {
    Store store = watchdog.call("LOGIN", () -> server.connect(watchdog));
    try {
      return watchdog.call(
          "EXAMINE",
          () -> {
            var folder = (IMAPFolder) store.getFolder(server.folder());
            folder.open(Folder.READ_ONLY);
            return folder;
          });
    } catch (MessagingException e) {
      logOut(store, watchdog);
      throw asThrottled(e);
    }
  }

  /** Changes when the server renumbers the messages. */
  long uidValidity() {
    return uidValidity;
  }

  /** The messages that the server has failed to return. */
  List<Long> passedOver() {
    return passedOver.stream().sorted().toList();
  }

  /**
   * The messages from a UID on that have arrived since a day, which is in the server's time zone.
   * The result may include the last message, even if its UID is lower.
   */
  List<Long> search(long firstUid, Instant since) throws MessagingException {
    List<Long> uids = new ArrayList<>();
    for (Response each : run("UID SEARCH UID " + firstUid + ":* SINCE " + DATE.format(since))) {
      if (each instanceof IMAPResponse found && found.keyEquals("SEARCH")) {
        for (long uid = found.readLong(); uid != -1; uid = found.readLong()) {
          uids.add(uid);
        }
      }
    }
    return uids.stream().sorted().toList();
  }

  /**
   * Marks no message as seen. A message that fails alone is passed over, so that it cannot keep the
   * others unread. Throws if the server stalls, or then fails other requests too. The result is
   * sorted by UID.
   */
  List<Section> fetch(List<Long> uids, String section, int maxBytes) throws MessagingException {
    List<Section> sections = new ArrayList<>();
    try {
      sections.addAll(fetchTogether(uids, section, maxBytes));
    } catch (Throttled | Stalled e) {
      throw e;
    } catch (MessagingException e) {
      log.debug("Failed to fetch the messages with the UIDs {}: {}", uids, e.getMessage());
      if (!(e.getCause() instanceof CommandFailedException)) {
        reconnect(); // instead of refusing the command, Dovecot ends the session
      }
      requireUnthrottled(uids.getFirst());
    }
    List<Long> missing = new ArrayList<>(uids);
    sections.forEach(each -> missing.remove(Long.valueOf(each.uid())));
    for (long uid : missing) {
      if (uids.size() == 1) {
        passedOver.add(uid);
      } else {
        sections.addAll(fetch(List.of(uid), section, maxBytes));
      }
    }
    sections.sort(Comparator.comparingLong(Section::uid));
    return sections;
  }

  /** This fetch needs nothing of the message's content, so the message cannot make it fail. */
  private void requireUnthrottled(long uid) throws Throttled, Stalled {
    try {
      run("UID FETCH " + uid + " (UID)");
    } catch (Stalled e) {
      throw e;
    } catch (MessagingException e) {
      throw new Throttled(e);
    }
  }

  private List<Section> fetchTogether(List<Long> uids, String section, int maxBytes)
      throws MessagingException {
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
    return sections;
  }

  private void reconnect() throws MessagingException {
    close();
    folder = open(server, watchdog);
    if (folder.getUIDValidity() != uidValidity) {
      throw new MessagingException("It renumbered the messages while they were being read");
    }
  }

  private Response[] run(String command) throws MessagingException {
    try {
      return (Response[])
          watchdog.call(
              command,
              () ->
                  folder.doCommand(
                      protocol -> {
                        Response[] responses = protocol.command(command, null);
                        protocol.handleResult(responses[responses.length - 1]);
                        return responses;
                      }));
    } catch (MessagingException e) {
      throw asThrottled(e);
    }
  }

  /** Microsoft 365 names the cause, which saves the requests that would otherwise reveal it. */
  private static MessagingException asThrottled(MessagingException e) {
    return String.valueOf(e.getMessage()).contains("Request is throttled") ? new Throttled(e) : e;
  }

  @Override
  public void close() throws MessagingException {
    logOut(folder.getStore(), watchdog);
  }

  private static void logOut(Store store, Watchdog watchdog) throws MessagingException {
    try {
      watchdog.call(
          "LOGOUT",
          () -> {
            store.close();
            return store;
          });
    } catch (Stalled e) {
      log.debug("Disconnected without a logout, which affects no message that was read");
    }
  }
}
