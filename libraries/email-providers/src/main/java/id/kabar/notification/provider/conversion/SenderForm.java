package id.kabar.notification.provider.conversion;

/**
 * How much of a message's own sender a request has. Each rejection of the sender leads to a later
 * form. The names are stored.
 */
public enum SenderForm {
  /** As far as the settings permit. */
  OWN,
  /** The brand's address, with the message's name and reply address. */
  CONFIGURED_ADDRESS,
  /** The brand's sender and reply address, as in its other emails. */
  CONFIGURED
}
