package id.kabar.model;

/**
 * What differs between installations.
 *
 * @param tableKeepsHistory whether the shop's table has the column {@code outcome}, and Kabar may
 *     insert into it
 */
record Variant(boolean idempotencyKeys, boolean tableKeepsHistory) {

  /** It shares a flag with the provider's keys, which do not affect what is stored or shown. */
  boolean showsPrivateSubjects() {
    return idempotencyKeys;
  }

  /** Any four consecutive seeds cover all variants. */
  static Variant of(long seed) {
    return new Variant(seed % 2 == 0, seed / 2 % 2 == 1);
  }
}
