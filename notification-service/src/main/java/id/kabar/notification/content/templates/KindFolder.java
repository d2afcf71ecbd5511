package id.kabar.notification.content.templates;

import java.util.Locale;

/**
 * The folder with the templates of one kind of email in one language.
 *
 * @param location the name of the folder in error messages, ending with a separator
 */
record KindFolder(Locale language, String kind, String location) {

  String path() {
    return language.toLanguageTag() + "/" + kind + "/";
  }
}
