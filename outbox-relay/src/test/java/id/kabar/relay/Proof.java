package id.kabar.relay;

/**
 * How far a test goes: as far as its claim needs it in {@code verify}, and as far as a machine can
 * go in a few minutes with {@code -Dkabar.prove=true}.
 */
public final class Proof {

  static final boolean LONG = Boolean.getBoolean("kabar.prove");

  private Proof() {}

  /**
   * Returns the size for this kind of run.
   *
   * @param property sets another number
   */
  public static int size(String property, int inVerify, int inProof) {
    return Integer.getInteger(property, LONG ? inProof : inVerify);
  }

  /**
   * Returns and prints a seed: a new one in a proof, always the same in a build.
   *
   * @param property duplicates this one; {@code kabar.prove.seed} is for all of them
   */
  public static long seed(String property) {
    long seed =
        Long.getLong(property, Long.getLong("kabar.prove.seed", LONG ? System.nanoTime() : 19));
    System.out.println(property + "=" + seed);
    return seed;
  }
}
