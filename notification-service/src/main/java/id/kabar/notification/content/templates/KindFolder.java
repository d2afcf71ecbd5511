package id.kabar.notification.content.templates;

import java.util.Locale;

/**
 * The folder of one kind of email in one language.
 *
 * @param language the root locale for a folder that is not inside a language folder
 * @param location the name of the folder in error messages, ending with a separator
 */
record KindFolder(Locale language, String kind, String location) {

  String path() {
    return language.toLanguageTag() + "/" + kind + "/";
  }

  boolean hasLanguage() {
    return !language.equals(Locale.ROOT);
  }
}
