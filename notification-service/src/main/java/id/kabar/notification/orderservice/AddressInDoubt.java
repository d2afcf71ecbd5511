package id.kabar.notification.orderservice;

/** The order's address may be one that a correction has replaced, so an operator decides. */
public final class AddressInDoubt extends RuntimeException {

  AddressInDoubt(String cause) {
    super(
        cause
            + ", so its address is in doubt. Correct the address, or confirm it by entering the same one, and send this email again");
  }
}
