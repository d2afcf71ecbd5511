package id.kabar.support.reference;

/**
 * One row of the reference.
 *
 * @param defaultValue empty if there is none
 * @param meaning in Markdown
 */
record Setting(String name, String defaultValue, String meaning) {}
