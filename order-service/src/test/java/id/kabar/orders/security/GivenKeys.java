package id.kabar.orders.security;

/** API keys, and their hashes as {@code sha256sum} computes them. */
final class GivenKeys {

  static final String SHARED_PART = "0123456789abcdefghijABCDEFGHIJ0123456789";

  static final String OLD = "kabar_" + SHARED_PART + "old";
  static final String NEW = "kabar_" + SHARED_PART + "new";
  static final String UNKNOWN = "kabar_" + SHARED_PART + "bad";

  static final String OLD_HASH =
      "sha256:fc25453cbf310d992fab8376bf6fb0be91a0de0994884409b827bd7b32b352d3";
  static final String NEW_HASH =
      "sha256:4402bb5e111b4d6a9b0c0f5deff69148ab48a8c871d7361576247e78d84686db";

  private GivenKeys() {}
}
