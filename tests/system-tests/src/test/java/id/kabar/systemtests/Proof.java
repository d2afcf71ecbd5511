package id.kabar.systemtests;

/** How far a test goes: far enough for each build, or as far as {@code ./kabar prove} asks for. */
final class Proof {

  static final boolean LONG = Boolean.getBoolean("kabar.prove");

  private Proof() {}

  /**
   * @param property sets another number
   */
  static int size(String property, int inVerify, int inProof) {
    return Integer.getInteger(property, LONG ? inProof : inVerify);
  }
}
