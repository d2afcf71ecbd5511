package id.kabar.orders.shopoutbox.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.JsonBodies;
import id.kabar.orders.api.JsonScan;
import id.kabar.orders.api.JsonScan.Field;
import id.kabar.orders.email.MimeMessage;
import id.kabar.orders.email.MimeReader;
import id.kabar.orders.shopoutbox.table.Ascii;
import id.kabar.orders.shopoutbox.table.Payload;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import id.kabar.support.addresses.StoredAddress;
import java.io.ByteArrayInputStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/** The addresses in the payload of a row, which may be malformed. */
final class PayloadAddresses {

  /** An email to staff has both. */
  private static final List<String> PERSONS = List.of("to", "customerEmail");

  /** These identify the report, so nothing inside them is replaced. */
  private static final Pattern IDENTIFYING =
      Pattern.compile("to|customerEmail|orderNumber|reference|key|" + JsonBodies.ERASED_ADDRESSES);

  private static final Pattern ADDRESS =
      Pattern.compile("(?U)(?<![\\w%+\\\\])\\w[\\w.%+'-]{0,63}+@[\\w.-]{0,252}\\w");

  /** No address extends further from its at sign. */
  private static final int REACH = 256;

  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:\\\\|u(\\p{XDigit}{4}))");

  private final Payload payload;
  private final Map<String, Field> fields;
  private final String recipientField;

  /** Present if its To header decides on the customer, because no other field names one. */
  private final Optional<MimeMessage> mime;

  PayloadAddresses(Payload payload) {
    this.payload = payload;
    fields = JsonScan.fields(payload.open(), IDENTIFYING).orElse(Map.of());
    recipientField = fields.containsKey("to") ? "to" : "customerEmail";
    mime =
        hasValue("orderNumber") || addressIn("customerEmail").isPresent()
            ? Optional.empty()
            : MimeReader.headersIn(payload.start());
  }

  Optional<EmailAddress> recipient() {
    return addressIn(recipientField);
  }

  /** The recipient, and the customer whom an email to staff or a copy is about. */
  Stream<EmailAddress> persons() {
    return Stream.concat(
        PERSONS.stream().flatMap(name -> addressIn(name).stream()),
        mime.flatMap(it -> it.customerOfCopyTo(recipient().orElse(null))).stream());
  }

  /** The first address in the To header of its MIME message. */
  Optional<EmailAddress> writtenTo() {
    return MimeReader.headersIn(payload.start()).flatMap(it -> it.customerOfCopyTo(null));
  }

  /** Whether it is well-formed, and leaves the recipient to its order. */
  boolean omitsRecipient() {
    return hasValue("orderNumber") && !hasValue(recipientField);
  }

  /** Searches only around at signs, and so skips the Base64 of files. */
  void forEach(Consumer<EmailAddress> action) {
    persons().forEach(action);
    JsonScan.forEachPiece(
        payload.open(),
        piece -> {
          if (hasAtSign(piece)) {
            search(normalized(piece).replaceAll("\\\\[nrt]", " ").replace("%40", "@"), action);
          }
        });
  }

  private static void search(String text, Consumer<EmailAddress> action) {
    Matcher address = ADDRESS.matcher(text).useTransparentBounds(true);
    int from = 0;
    for (int at = text.indexOf('@'); at >= 0; at = text.indexOf('@', from)) {
      address.region(Math.max(from, at - REACH), Math.min(text.length(), at + REACH));
      if (address.find() && address.start() < at) {
        read(address.group()).ifPresent(action);
      }
      from = at + 1;
    }
  }

  /**
   * Returns the payload in ASCII, with the current address in place of the former one; nothing if
   * it is too large for any report. A row of an order keeps a digest, by which later reports still
   * match if the order is created from it.
   */
  Optional<String> replace(EmailAddress former, EmailAddress current, ErasedAddress erased) {
    if (!payload.isInMemory()) {
      return Optional.empty();
    }
    var address = new StoredAddress(former.spellings());
    Pattern mention = Pattern.compile(address.pattern());
    PayloadAddresses renamed = withNamesErased(address);
    return renamed.write(
        renamed.identifyingValues(former, current, erased),
        piece ->
            hasAtSign(piece) ? mention.matcher(normalized(piece)).replaceAll("erased") : piece);
  }

  private PayloadAddresses withNamesErased(StoredAddress address) {
    String stored = new String(payload.start(), UTF_8);
    String renamed = address.eraseFromNames(stored);
    if (renamed.equals(stored)) {
      return this;
    }
    byte[] json = renamed.getBytes(UTF_8);
    return new PayloadAddresses(
        new Payload(json, json.length, payload.partBytes(), _ -> new byte[0]));
  }

  boolean lacksEmailIds() {
    return payload.isInMemory() && hasValue("key") && !hasValue(JsonBodies.ERASED_ADDRESSES);
  }

  /** Adds the ids of its email, which it cannot derive without the erased address. */
  Optional<String> withEmailIds(String json) {
    Map<String, String> values = identifyingValues();
    set(values, JsonBodies.ERASED_ADDRESSES, json);
    return write(values, piece -> piece);
  }

  private Optional<String> write(Map<String, String> values, UnaryOperator<String> otherText) {
    var result = new StringBuilder(payload.start().length + 1024);
    Consumer<String> copy =
        piece -> {
          if (result.length() < payload.partBytes()) { // escapes can triple the size
            result.append(Ascii.escape(otherText.apply(piece)));
          }
        };
    int copied = 0;
    for (var field :
        fields.entrySet().stream()
            .sorted(Comparator.comparingInt(it -> it.getValue().from()))
            .toList()) {
      JsonScan.forEachPiece(bytes(copied, field.getValue().from()), copy);
      result.append(Ascii.escape(requireNonNull(values.get(field.getKey()))));
      copied = field.getValue().to();
    }
    JsonScan.forEachPiece(bytes(copied, payload.start().length), copy);
    return result.length() < payload.partBytes()
        ? Optional.of(result.toString())
        : Optional.empty();
  }

  private Map<String, String> identifyingValues() {
    Map<String, String> values = new HashMap<>();
    fields.forEach(
        (name, it) ->
            values.put(name, new String(payload.start(), it.from(), it.to() - it.from(), UTF_8)));
    return values;
  }

  /** The JSON that takes the place of each field's value. */
  private Map<String, String> identifyingValues(
      EmailAddress former, EmailAddress current, ErasedAddress erased) {
    Map<String, String> values = identifyingValues();
    PERSONS.stream()
        .filter(name -> addressIn(name).filter(former::isSameMailbox).isPresent())
        .forEach(name -> values.put(name, quoted(current.value())));
    // The former address stays in the To header, and must not become the customer of this row.
    if (mime.flatMap(it -> it.customerOfCopyTo(current))
        .filter(former::isSameMailbox)
        .isPresent()) {
      set(values, "customerEmail", quoted(current.value()));
    }
    if (recipient().filter(former::isSameMailbox).isPresent()
        && fields.containsKey("orderNumber")
        && !fields.containsKey("to")) {
      String name = JsonBodies.ERASED_ADDRESSES;
      String earlier = values.getOrDefault(name, "");
      String digests =
          (earlier.startsWith("[\"") ? earlier.substring(0, earlier.length() - 1) + "," : "[")
              + quoted(erased.stored())
              + "]";
      set(values, name, digests);
    }
    return values;
  }

  /** A field that the payload lacks follows the recipient, or else the key. */
  private void set(Map<String, String> values, String name, String json) {
    if (values.replace(name, json) == null) {
      String preceding = fields.containsKey(recipientField) ? recipientField : "key";
      values.merge(preceding, "," + quoted(name) + ":" + json, String::concat);
    }
  }

  private ByteArrayInputStream bytes(int from, int to) {
    return new ByteArrayInputStream(payload.start(), from, to - from);
  }

  private static boolean hasAtSign(String piece) {
    return piece.contains("@") || piece.contains("%40") || piece.contains("\\u0040");
  }

  /** Without the escapes that the shop's encoder may have used for letters. */
  private static String normalized(String piece) {
    return ESCAPE.matcher(piece).replaceAll(it -> Matcher.quoteReplacement(shortestForm(it)));
  }

  private static String shortestForm(MatchResult escape) {
    if (escape.group(1) == null) {
      return escape.group();
    }
    String json = quoted(Character.toString(HexFormat.fromHexDigits(escape.group(1))));
    return json.substring(1, json.length() - 1);
  }

  private static String quoted(String text) {
    return JsonMapper.shared().writeValueAsString(text);
  }

  private boolean hasValue(String name) {
    Field field = fields.get(name);
    return field != null && field.token() != JsonToken.VALUE_NULL;
  }

  private Optional<EmailAddress> addressIn(String name) {
    return Optional.ofNullable(fields.get(name)).flatMap(field -> read(field.text()));
  }

  private static Optional<EmailAddress> read(String text) {
    try {
      return Optional.of(EmailAddress.readStored(text));
    } catch (InvalidValue notAnAddress) {
      return Optional.empty();
    }
  }
}
