package id.kabar.support.mime;

/** The value of the header {@code References}. */
public final class References {

  private References() {}

  /**
   * Removes ids from the middle: mail clients find a thread by its first id and its latest ones.
   */
  public static String shortened(String references, int maxLength) {
    if (references.length() <= maxLength) {
      return references;
    }
    String first = references.substring(0, references.indexOf('>') + 1);
    int latest = references.indexOf('<', references.length() - (maxLength - first.length() - 1));
    return latest < 0 ? first : first + " " + references.substring(latest);
  }
}
