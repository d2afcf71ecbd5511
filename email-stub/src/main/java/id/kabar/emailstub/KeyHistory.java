package id.kabar.emailstub;

import java.util.List;

/**
 * What happened under one key, in few bytes: there may be a million of these.
 *
 * @param message the number of the message it was last delivered as
 * @param acceptedAt when, in milliseconds since 1970
 * @param address to whom, as {@link Sha256#ofAddress}
 * @param body the hash of the body it came with
 * @param attachments the hashes of its files, in order
 * @param accepted how often it was delivered: more than once only past the key window, or when keys
 *     are ignored
 * @param repeated how often it was answered again without being delivered
 */
record KeyHistory(
    long message,
    long acceptedAt,
    long address,
    Sha256 body,
    List<Sha256> attachments,
    int accepted,
    int repeated) {

  KeyHistory repeatedOnceMore() {
    return new KeyHistory(message, acceptedAt, address, body, attachments, accepted, repeated + 1);
  }

  KeyHistory after(KeyHistory earlier) {
    return new KeyHistory(
        message,
        acceptedAt,
        address,
        body,
        attachments,
        earlier.accepted + accepted,
        earlier.repeated + repeated);
  }
}
