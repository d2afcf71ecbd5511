package id.kabar.emailstub;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Delivers each email once per key and body. Bounded: it keeps the latest messages in full, and of
 * every key only its history, the oldest making room for the newest.
 */
class Inbox {

  static final int MESSAGES_KEPT = 1_000;
  static final int CHARACTERS_KEPT = 8_000_000;

  private final InstantSource clock;
  private final Duration keyWindow;
  private final boolean ignoreKeys;
  private final int keysKept;
  private final Journal journal;

  private final SequencedMap<String, KeyHistory> histories = new LinkedHashMap<>();
  private final SequencedMap<Long, Message> messages = new LinkedHashMap<>();
  private final Set<String> inFlight = new HashSet<>();
  private final Attachments attachments = new Attachments();
  private int charactersKept;
  private long messageNumber;
  private long accepted;
  private long repeated;
  private long refused;

  /**
   * @param journal what is known of an earlier life; messages in full are not
   */
  Inbox(
      InstantSource clock, Duration keyWindow, boolean ignoreKeys, int keysKept, Journal journal) {
    this.clock = clock;
    this.keyWindow = keyWindow;
    this.ignoreKeys = ignoreKeys;
    this.keysKept = keysKept;
    this.journal = journal;
    journal.forEach(
        (key, history) -> {
          accepted++;
          messageNumber = history.message();
          remember(key, history);
        });
    if (journal.isResumed()) {
      // The journal lacks cleared messages and those without a key, whose ids must not recur.
      messageNumber = Math.max(messageNumber, clock.millis() * 1000);
    }
  }

  /**
   * What the caller hears of an email.
   *
   * @param repeated it was delivered before, under this key and with this body: nothing happens
   *     again
   */
  record Receipt(String id, boolean repeated) {}

  /**
   * Decides on an email; a new one is delivered after the time that processing takes, and until
   * then its key is in flight.
   *
   * @throws Rejection if the key is in flight, or belongs to another body
   */
  Receipt receive(@Nullable String key, Email email, Sha256 body, Duration processing)
      throws InterruptedException {
    if (key == null || ignoreKeys) {
      return deliver(key, email, body, processing);
    }
    Receipt earlier = repeatOrBegin(key, body);
    if (earlier != null) {
      return earlier;
    }
    try {
      return deliver(key, email, body, processing);
    } finally {
      end(key);
    }
  }

  /** Delivers an email once more, if need be: who hands it in has no keys that are honoured. */
  Receipt deliver(@Nullable String key, Email email, Sha256 body, Duration processing)
      throws InterruptedException {
    Thread.sleep(processing);
    return deliver(key, email, body);
  }

  Attachments attachments() {
    return attachments;
  }

  /** A call was answered with an error, by a fault or by a rule. */
  synchronized void countRejection() {
    refused++;
  }

  synchronized void clear() {
    histories.clear();
    messages.clear();
    attachments.clear();
    charactersKept = 0;
    accepted = 0;
    repeated = 0;
    refused = 0;
    journal.clear();
  }

  /** What is in the inbox; null keys and addresses stand for all. Messages come newest first. */
  synchronized Contents contents(@Nullable String key, @Nullable String address, int limit) {
    String mailbox = address == null ? null : Mailbox.of(address);
    List<Message> found =
        messages.reversed().values().stream()
            .filter(message -> key == null || key.equals(message.key()))
            .filter(it -> mailbox == null || mailbox.equals(Mailbox.of(it.email().to())))
            .toList();
    List<Message> shown = found.subList(0, Math.min(limit, found.size()));
    if (key == null && address == null) {
      return new Contents(accepted, repeated, refused, histories.size(), shown);
    }
    List<KeyHistory> known = historiesOf(key, address);
    return new Contents(
        found.stream().filter(message -> message.key() == null).count()
            + known.stream().mapToLong(KeyHistory::accepted).sum(),
        known.stream().mapToLong(KeyHistory::repeated).sum(),
        refused,
        known.size(),
        shown);
  }

  /** The histories of keys, oldest first, from the one after the given key on. */
  synchronized List<Map.Entry<String, KeyHistory>> keys(@Nullable String after, int limit) {
    if (after != null && !histories.containsKey(after)) {
      throw new Rejection("'after' must be a key of this inbox.");
    }
    return histories.entrySet().stream()
        .dropWhile(entry -> after != null && !entry.getKey().equals(after))
        .skip(after == null ? 0 : 1)
        .limit(limit)
        .map(Map.Entry::copyOf)
        .toList();
  }

  /** The earlier answer under this key. Null where there is none: from now on it is in flight. */
  private synchronized @Nullable Receipt repeatOrBegin(String key, Sha256 body) {
    KeyHistory history = histories.get(key);
    if (history == null || isPastWindow(history)) {
      if (inFlight.add(key)) {
        return null;
      }
      throw new Rejection(
          409,
          "idempotency-key-in-flight",
          "Key in flight",
          "A request with this Idempotency-Key is in flight; retry later.");
    }
    if (!history.body().equals(body)) {
      throw new Rejection(
          422,
          "idempotency-key-reused",
          "Idempotency key reused",
          "This Idempotency-Key was already used with another body.");
    }
    repeated++;
    histories.put(key, history.repeatedOnceMore());
    messages.computeIfPresent(history.message(), (number, message) -> message.repeated());
    return new Receipt(id(history.message()), true);
  }

  private synchronized void end(String key) {
    inFlight.remove(key);
  }

  private synchronized Receipt deliver(@Nullable String key, Email email, Sha256 body) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    accepted++;
    messageNumber++;
    if (key != null) {
      long address = Sha256.ofAddress(email.to());
      List<Sha256> files =
          List.copyOf(email.attachments().stream().map(it -> Sha256.ofHex(it.sha256())).toList());
      KeyHistory history =
          new KeyHistory(messageNumber, now.toEpochMilli(), address, body, files, 1, 0);
      journal.delivered(key, history);
      remember(key, history);
    }
    String id = id(messageNumber);
    keep(messageNumber, new Message(key, id, email, now.toString(), 0));
    return new Receipt(id, false);
  }

  private void remember(String key, KeyHistory history) {
    KeyHistory earlier = histories.remove(key);
    histories.put(key, earlier == null ? history : history.after(earlier));
    if (histories.size() > keysKept) {
      histories.pollFirstEntry();
    }
  }

  private void keep(long number, Message message) {
    messages.put(number, message);
    charactersKept += message.email().length();
    while (messages.size() > MESSAGES_KEPT || charactersKept > CHARACTERS_KEPT) {
      charactersKept -= messages.pollFirstEntry().getValue().email().length();
    }
  }

  private List<KeyHistory> historiesOf(@Nullable String key, @Nullable String address) {
    Stream<KeyHistory> asked =
        key == null ? histories.values().stream() : Stream.ofNullable(histories.get(key));
    if (address == null) {
      return asked.toList();
    }
    long hash = Sha256.ofAddress(address);
    return asked.filter(history -> history.address() == hash).toList();
  }

  private boolean isPastWindow(KeyHistory history) {
    return clock.millis() - history.acceptedAt() >= keyWindow.toMillis();
  }

  private String id(long number) {
    return journal.run() + "-" + number;
  }

  /**
   * What is in the inbox, or in the asked-for part of it.
   *
   * @param accepted emails delivered
   * @param repeated calls answered as before, without delivering again
   * @param refused calls answered with an error, by a fault or by a rule; always of all
   * @param keys keys known
   * @param messages the latest in full, newest first
   */
  record Contents(long accepted, long repeated, long refused, int keys, List<Message> messages) {}
}
