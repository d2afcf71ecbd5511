package id.kabar.orders.order;

import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.util.UUID;

/**
 * Recognizes the addresses that an order has or had, including those of which only a digest is
 * left. An instance is valid until the order's next transition.
 */
public final class AddressHistory {

  private final Recipient recipient;
  private final OrderIdentity identity;

  AddressHistory(Recipient recipient, OrderIdentity identity) {
    this.recipient = recipient;
    this.identity = identity;
  }

  /** An erased order contains every address, so that a repeated request stays harmless. */
  public boolean contains(EmailAddress address) {
    return recipient.isErased()
        || recipient
            .all()
            .anyMatch(each -> ErasedAddress.matches(each.value(), address, identity.salt()));
  }

  /** Whether this is the digest of an address that the order has or had. */
  public boolean contains(ErasedAddress digest) {
    return recipient
        .all()
        .anyMatch(each -> digest.replacesSameAs(each.value()) || isDigestOf(digest, each));
  }

  /** Whether this is the digest of an address that the order had, and no longer has. */
  public boolean hasReplaced(ErasedAddress digest) {
    return contains(digest) && !isDigestOf(digest, recipient.current());
  }

  /** Whether the order had this mailbox, but neither at first nor now. */
  boolean isIntermediate(EmailAddress address) {
    return contains(address)
        && !address.isSameMailbox(recipient.current())
        && !ErasedAddress.matches(recipient.original().value(), address, identity.salt());
  }

  private boolean isDigestOf(ErasedAddress digest, EmailAddress address) {
    return ErasedAddress.matches(digest.stored(), address, identity.salt());
  }

  /** Whether this is a former mailbox that was erased alone. */
  public boolean hasErased(EmailAddress address) {
    return !recipient.isErased()
        && contains(address)
        && recipient.all().noneMatch(address::isSameMailbox);
  }

  /** The mailbox before any correction, or what has replaced it in an erasure. */
  public String firstMailbox() {
    return recipient.original().mailbox();
  }

  /** What an erasure leaves of the first address. */
  public ErasedAddress erasedFirst(UUID namespace) {
    return identity.erase(recipient.original(), namespace);
  }
}
