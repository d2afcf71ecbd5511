package id.kabar.orders.values.customer;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.support.digest.AddressDigest;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What replaces an expired address, or a former one that was erased alone: a digest, by which
 * reports still match, and the ids that the address would have given to future events. It is stored
 * as {@code DIGEST.ID.ID@kabar.invalid}, the format of 0.4.0 and later.
 */
public record ErasedAddress(String digest, List<UUID> eventIds) {

  private static final String DOMAIN = "@kabar.invalid";
  private static final Pattern STORED =
      Pattern.compile(
          "[0-9a-f]{64}((\\.[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}){3})?"
              + Pattern.quote(DOMAIN));

  public static ErasedAddress of(EmailAddress address, String salt, List<UUID> eventIds) {
    return new ErasedAddress(AddressDigest.of(address.parts(), salt), eventIds);
  }

  /** Returns nothing for an ordinary address. */
  public static Optional<ErasedAddress> parse(String stored) {
    if (!stored.endsWith(DOMAIN) || !STORED.matcher(stored).matches()) {
      return Optional.empty();
    }
    List<String> parts = List.of(stored.replace(DOMAIN, "").split("\\."));
    return Optional.of(
        new ErasedAddress(parts.getFirst(), parts.stream().skip(1).map(UUID::fromString).toList()));
  }

  /** Whether the stored value is this mailbox, or has replaced it. */
  public static boolean matches(String stored, EmailAddress address, String salt) {
    return parse(stored)
        .map(erased -> erased.digest.equals(of(address, salt, List.of()).digest))
        .orElseGet(() -> address.isSameMailbox(new EmailAddress(stored)));
  }

  /** Ignores the event ids, which differ once a revision has changed the order's total. */
  public boolean replacesSameAs(String stored) {
    return parse(stored).filter(other -> other.digest.equals(digest)).isPresent();
  }

  /** The id under which the erasure with this salt lists an address of an erased order. */
  public UUID idIn(UUID erasure) {
    return UUID.nameUUIDFromBytes((erasure + digest).getBytes(UTF_8));
  }

  public String stored() {
    return eventIds.stream().map(id -> "." + id).collect(Collectors.joining("", digest, DOMAIN));
  }
}
